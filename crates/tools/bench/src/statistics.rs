//! Medians, percentiles and exponents.

/// The quantile for this fraction, from 0 to 1, without interpolation.
pub(crate) fn quantile(values: &[f64], fraction: f64) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_unstable_by(f64::total_cmp);
    let last = sorted.len().checked_sub(1).expect("there is at least one value");
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        clippy::cast_precision_loss,
        reason = "a fraction of a small count"
    )]
    let index = (fraction * last as f64).round() as usize;
    sorted[index.min(last)]
}

/// The median, without interpolation.
pub(crate) fn median(values: &[f64]) -> f64 {
    quantile(values, 0.5)
}

/// The exponent b for which y = a x^b fits these points best: the slope of their logarithms.
pub(crate) fn exponent(points: &[(f64, f64)]) -> f64 {
    let mean = |coordinate: fn(&(f64, f64)) -> f64| {
        #[expect(clippy::cast_precision_loss, reason = "a small count")]
        let count = points.len() as f64;
        points.iter().map(coordinate).sum::<f64>() / count
    };
    let (x, y) = (mean(|point| point.0.ln()), mean(|point| point.1.ln()));
    let covariance: f64 = points.iter().map(|point| (point.0.ln() - x) * (point.1.ln() - y)).sum();
    let variance: f64 = points.iter().map(|point| (point.0.ln() - x).powi(2)).sum();
    covariance / variance
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantiles_are_not_interpolated() {
        let values = [5.0, 1.0, 4.0, 2.0, 3.0];
        for (fraction, value) in [(0.0, 1.0), (0.5, 3.0), (0.99, 5.0), (1.0, 5.0)] {
            assert!((quantile(&values, fraction) - value).abs() < 1e-9, "{fraction}");
        }
    }

    #[test]
    fn fits_power_law_exponent() {
        for power in [0.0, 1.0, 1.6, 2.0] {
            let points = [5.0_f64, 9.0, 33.0, 101.0].map(|x| (x, 7.0 * x.powf(power)));
            assert!((exponent(&points) - power).abs() < 1e-9, "{power}");
        }
    }
}
