package org.hito.platform.problem;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.springframework.http.HttpStatus;

/** Thrown if a request or file exceeds its size limit (HTTP 413). */
public class TooLarge extends ProblemException {

    public TooLarge(String messageKey, Object... args) {
        super(messageKey, args);
    }

    /** A limit in bytes as a message shows it: in megabytes, with at most three decimals. */
    public static BigDecimal megabytes(long bytes) {
        BigDecimal rounded = BigDecimal.valueOf(bytes)
                .divide(BigDecimal.valueOf(1 << 20), 3, RoundingMode.DOWN)
                .stripTrailingZeros();
        return rounded.setScale(Math.max(0, rounded.scale()), RoundingMode.UNNECESSARY);
    }

    @Override
    public String type() {
        return "too-large";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONTENT_TOO_LARGE;
    }
}
