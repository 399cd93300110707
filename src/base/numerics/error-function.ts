import { clearLowWord } from './bits.js'
import { exp } from './exp.js'

/** erf(1) to 24 bits. */
const ERF_ONE = 0.8450629115104675

/** erf(x)/x - 1 for |x| < 0.84375, within 2^-57.90. */
function nearZero(x: number): number {
  const z = x * x
  const r =
    0.12837916709551256 +
    z * (-0.3250421072470015 + z * (-0.02848174957559851 + z * (-0.005770270296489442 + z * -0.000023763016656650163)))
  const s =
    1 +
    z *
      (0.39791722395915535 +
        z *
          (0.0650222499887673 +
            z * (0.005081306281875766 + z * (0.00013249473800432164 + z * -0.000003960228278775368))))
  return r / s
}

/** erf(x) - ERF_ONE for 0.84375 <= x < 1.25, within 2^-59.06. */
function nearOne(x: number): number {
  const s = x - 1
  const p =
    -0.0023621185607526594 +
    s *
      (0.41485611868374833 +
        s *
          (-0.3722078760357013 +
            s *
              (0.31834661990116175 +
                s * (-0.11089469428239668 + s * (0.035478304325618236 + s * -0.002166375594868791)))))
  const q =
    1 +
    s *
      (0.10642088040084423 +
        s *
          (0.540397917702171 +
            s *
              (0.07182865441419627 + s * (0.12617121980876164 + s * (0.01363708391202905 + s * 0.011984499846799107)))))
  return p / q
}

/** log(x erfc(x)) + x² + 0.5625 for 1.25 <= x < 1/0.35, within 2^-62.57. */
function middleExponent(x: number): number {
  const s = 1 / (x * x)
  const r =
    -0.009864944034847148 +
    s *
      (-0.6938585727071818 +
        s *
          (-10.558626225323291 +
            s *
              (-62.375332450326006 +
                s *
                  (-162.39666946257347 +
                    s * (-184.60509290671104 + s * (-81.2874355063066 + s * -9.814329344169145))))))
  const q =
    1 +
    s *
      (19.651271667439257 +
        s *
          (137.65775414351904 +
            s *
              (434.56587747522923 +
                s *
                  (645.3872717332679 +
                    s *
                      (429.00814002756783 +
                        s * (108.63500554177944 + s * (6.570249770319282 + s * -0.0604244152148581)))))))
  return r / q
}

/** The same for x >= 1/0.35, within 2^-61.52. */
function farExponent(x: number): number {
  const s = 1 / (x * x)
  const r =
    -0.0098649429247001 +
    s *
      (-0.799283237680523 +
        s *
          (-17.757954917754752 +
            s * (-160.63638485582192 + s * (-637.5664433683896 + s * (-1025.0951316110772 + s * -483.5191916086514)))))
  const q =
    1 +
    s *
      (30.33806074348246 +
        s *
          (325.7925129965739 +
            s *
              (1536.729586084437 +
                s *
                  (3199.8582195085955 + s * (2553.0504064331644 + s * (474.52854120695537 + s * -22.44095244658582))))))
  return r / q
}

/** erfc(x) for x >= 1.25. x² is split, so that its rounding does not affect the exponential. */
function upperTail(x: number): number {
  if (x >= 28) return 0
  const exponent = x < 1 / 0.35 ? middleExponent(x) : farExponent(x)
  const z = clearLowWord(x)
  return (exp(-z * z - 0.5625) * exp((z - x) * (z + x) + exponent)) / x
}

/**
 * The error function, with an error below 1 ulp.
 *
 * fdlibm 5.3, s_erf.c.
 */
export function erf(x: number): number {
  const size = Math.abs(x)
  if (size < 0.84375) return x + x * nearZero(x)
  const sign = x < 0 ? -1 : 1
  if (size < 1.25) return sign * (ERF_ONE + nearOne(size))
  if (size >= 6) return sign
  return sign * (1 - upperTail(size))
}

/**
 * 1 - erf(x) without cancellation; relative error below 5e-16 (3 ulp) for normal results.
 *
 * fdlibm 5.3, s_erf.c.
 */
export function erfc(x: number): number {
  const size = Math.abs(x)
  if (size < 0.84375) {
    const y = x * nearZero(x)
    return x < 0.25 ? 1 - (x + y) : 0.5 - (y + (x - 0.5))
  }
  if (size < 1.25) return x > 0 ? 1 - ERF_ONE - nearOne(size) : 1 + (ERF_ONE + nearOne(size))
  if (x <= -6) return 2
  return x > 0 ? upperTail(size) : 2 - upperTail(size)
}
