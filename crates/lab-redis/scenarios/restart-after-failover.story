500ms  c1 receives the command “acquire”.
510ms s1 grants the lock to c1, with the value c1-1.
520ms c1 acquires the lock, valid for 29.6 s.
2s  s1 crashes; its disk survives.
3.5s  s1 restarts.
3.5s s1 restarts with 0 keys, and refuses connections for 12 s.
5.118792s sen1 marks s1 as subjectively down (SDOWN).
5.161386s sen2 marks s1 as subjectively down (SDOWN).
5.181386s sen2 marks s1 as objectively down (ODOWN): 2 Sentinels report it.
5.707093s sen3 marks s1 as subjectively down (SDOWN).
5.727093s sen3 marks s1 as objectively down (ODOWN): 2 Sentinels report it.
5.856076s sen2 asks for votes to lead the failover in epoch 1.
5.878076s sen2 wins epoch 1 and promotes s2.
5.888076s s2 becomes a master, with only the writes that it has received.
5.888076s  c2 receives the command “acquire”.
5.908076s c2 abandons its attempt after an error or a timeout.
5.910076s s3 becomes a replica of s2.
5.928076s c2 learns from a Sentinel that s2 is the master.
6.915817s c2 finds the lock taken.
7.706523s c2 finds the lock taken.
8.545178s c2 finds the lock taken.
9.111235s c2 finds the lock taken.
10.124035s c2 finds the lock taken.
11.006691s c2 finds the lock taken.
11.788394s c2 finds the lock taken.
12.515249s c2 finds the lock taken.
13.227497s c2 finds the lock taken.
13.901034s c2 finds the lock taken.
14.498822s c2 finds the lock taken.
15.192251s c2 finds the lock taken.
15.5s s1 accepts connections again.
15.965001s c2 finds the lock taken.
16.829446s c2 finds the lock taken.
17.842561s c2 finds the lock taken.
18.561006s c2 finds the lock taken.
19.15309s c2 finds the lock taken.
19.852983s c2 finds the lock taken.
20.708522s c2 finds the lock taken.
21.62152s c2 finds the lock taken.
22.446247s c2 finds the lock taken.
22.737093s s1 becomes a replica of s2.
23.063572s c2 finds the lock taken.
23.951656s c2 finds the lock taken.
24.591807s c2 finds the lock taken.
25.465328s c2 finds the lock taken.
digest d20dc0b6af03474d
