package org.hito.firms.anchor;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * One version of an anchor firm's record, with the smaller firms that it helps to grow ("pulls").
 *
 * @param version starts at 1; the highest is current
 * @param pulls empty if it is no longer an anchor
 * @param person who recorded this version
 */
public record AnchorFirm(
        UUID id, int version, UUID initiative, Need.Firm firm, List<LinkedFirm> pulls, UUID person, Instant at) {

    /**
     * @param what a description of the relationship
     * @param yearly Colombian pesos per year; null if unknown or if no money is involved
     */
    @Schema(name = "Pull")
    public record LinkedFirm(
            Need.Firm firm,
            PullKind kind,
            @Nullable String what,
            @Nullable BigDecimal yearly) {}

    /** Returns the sum of the known amounts, in pesos per year. */
    @JsonProperty
    public BigDecimal yearly() {
        return pulls.stream().map(LinkedFirm::yearly).filter(Objects::nonNull).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Counts the distinct linked firms; one firm may have several links. */
    public long firms() {
        return pulls.stream().map(it -> it.firm().id()).distinct().count();
    }
}
