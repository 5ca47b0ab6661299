package org.hito.creation.step;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.form.FieldError;
import org.hito.form.SeatPlaceholders;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.KnownFirms;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Validates the proposed members of an initiative's advisory council: nine people from nine different firms. Each firm
 * must belong to the cluster, or be left open.
 */
@Component
public class AdvisorySeats {

    private final FirmsOfCluster firms;
    private final SeatPlaceholders placeholders;

    AdvisorySeats(FirmsOfCluster firms, MessageSource messages) {
        this.firms = firms;
        this.placeholders = new SeatPlaceholders(messages);
    }

    /**
     * Returns an error for every seat whose firm is not in the cluster, or whose firm or holder is a duplicate. Missing
     * values are passed as empty.
     */
    public List<FieldError> errors(UUID initiative, List<String> firms, List<String> holders) {
        return errors(this.firms.known(initiative), placeholders::isOpenFirm, firms, holders);
    }

    static List<FieldError> errors(
            KnownFirms known, Predicate<String> toInvite, List<String> firms, List<String> holders) {
        List<FieldError> errors = new ArrayList<>();
        for (int i = 0; i < firms.size(); i++) {
            if (!firms.get(i).isEmpty() && known.named(firms.get(i)).isEmpty() && !toInvite.test(firms.get(i))) {
                errors.add(refused(i, "firm", "firm-of-cluster"));
            }
        }
        errors.addAll(repeated("firm", firms.stream().map(known::key).toList()));
        errors.addAll(repeated(
                "holder", holders.stream().map(FirmsOfCluster::normalise).toList()));
        return errors;
    }

    private static List<FieldError> repeated(String field, List<String> named) {
        List<FieldError> errors = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < named.size(); i++) {
            if (!named.get(i).isEmpty() && !seen.add(named.get(i))) {
                errors.add(refused(i, field, "distinct"));
            }
        }
        return errors;
    }

    private static FieldError refused(int seat, String field, String kind) {
        return new FieldError("advisorySeats[%d].%s".formatted(seat, field), "option", Map.of("kind", kind));
    }
}
