package org.hito.identity.erasure;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.ErasedWords;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.SummaryPages;
import org.hito.audit.record.TrailedRows;
import org.hito.platform.PastMoment;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Where the trail holds what stops the erasing of people, and what was lifted. */
@Component
class HoldRecords implements TrailedRecords, SummaryPages {

    private static final String HOLD = "hold";
    private static final String GROUNDS = "grounds";
    private static final String SET = "keeping.hold-set";
    private static final String LIFTED = "keeping.hold-lifted";
    private static final String ALL = "/retention";
    private static final PagePath ERASURE = new PagePath("/people/{id}/erasure");

    private final TrailedRows rows;

    HoldRecords(TrailedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                new Kind(
                                HOLD,
                                Set.of(SET),
                                List.of(HOLD),
                                List.of("person", GROUNDS, AUTHOR, "setAt"),
                                Match.LAST,
                                listed(
                                        "SELECT id AS hold, about AS person, grounds, set_by AS actor, set_at AS \"setAt\" FROM keeping_hold"),
                                HoldRecords::said)
                        .since(GROUNDS, "setAt"),
                new Kind(
                                HOLD,
                                Set.of(LIFTED),
                                List.of(HOLD),
                                List.of(GROUNDS, AUTHOR, "settledAt"),
                                Match.LAST,
                                listed(
                                        """
                                        SELECT id AS hold, lifted_for AS grounds, lifted_by AS actor, lifted_at AS "settledAt" FROM keeping_hold
                                        WHERE lifted_at IS NOT NULL
                                        """),
                                HoldRecords::said)
                        .since(GROUNDS, "settledAt"));
    }

    /** Words of somebody who was erased are gone from both. */
    private static @Nullable Object said(String event, @Nullable Object value) {
        return ErasedWords.areMarkedIn(value) ? UNTOLD : value;
    }

    /** One list shows them all. */
    private Rows listed(String query) {
        Rows all = rows.of("/retention/holds/{id}", HOLD, query);
        return () -> all.all().stream()
                .map(it -> new Row(it.stream(), it.values(), ALL))
                .toList();
    }

    @Override
    public Optional<Summary> summary(String page) {
        return PastMoment.read() == null
                        && (page.equals(ALL) || ERASURE.thing(page).isPresent())
                ? Optional.of(new Summary(AuditStream.SYSTEM, Set.of(HOLD)))
                : Optional.empty();
    }
}
