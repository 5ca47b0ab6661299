package org.hito.firms.anchor;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * A firm and those that it pulls, as it was recorded at one time.
 *
 * @param version from 1 on; the highest one counts
 * @param pulls none where it pulls nobody any more
 * @param person who recorded it so
 */
public record AnchorFirm(
        UUID id, int version, UUID initiative, Need.Firm firm, List<Pull> pulls, UUID person, Instant at) {

    /**
     * @param what it is about, in words
     * @param yearly Colombian pesos a year, or null where there is no money or nobody knows
     */
    public record Pull(Need.Firm firm, PullKind kind, @Nullable String what, @Nullable BigDecimal yearly) {}

    /** Pesos a year, as far as they are known. */
    @JsonProperty
    public BigDecimal yearly() {
        return pulls.stream().map(Pull::yearly).filter(Objects::nonNull).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** How many firms it pulls; one may be pulled in several things. */
    public long firms() {
        return pulls.stream().map(it -> it.firm().id()).distinct().count();
    }
}
