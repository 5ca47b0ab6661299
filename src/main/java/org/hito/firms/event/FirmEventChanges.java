package org.hito.firms.event;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.event.FirmEventChange.About;
import org.hito.firms.event.FirmEventChange.ChangedAnswer;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Stores the changes to firm events and their results, with the previous values and the reason. */
@Component
public class FirmEventChanges {
    private static final Rows<FirmEventChange> ROW = Rows.of(FirmEventChange.class);

    private final JdbcClient jdbc;
    private final FirmEventAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final JsonMapper json;
    private final Clock clock;

    FirmEventChanges(
            JdbcClient jdbc, FirmEventAuditWriter auditLog, CurrentUser currentUser, JsonMapper json, Clock clock) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.json = json;
        this.clock = clock;
    }

    /** Newest first. */
    public List<FirmEventChange> of(UUID firmEventId) {
        return jdbc.sql("SELECT * FROM encounter_change WHERE encounter = ? ORDER BY at DESC, id")
                .param(firmEventId)
                .query(ROW)
                .list();
    }

    /**
     * Stores a change, or rejects it if no value differs.
     *
     * @param before the values by key, in display order
     * @param after null for a removal
     * @param details the result's id and current terms, for the audit entry; empty for the event itself
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public FirmEventChange keep(
            FirmEvent firmEvent,
            About about,
            String name,
            Map<String, @Nullable String> before,
            @Nullable Map<String, @Nullable String> after,
            Map<String, @Nullable Object> details,
            String grounds) {
        List<ChangedAnswer> answers = new ArrayList<>();
        before.forEach((key, old) -> {
            String now = after == null ? null : after.get(key);
            if (!Objects.equals(old, now)) {
                answers.add(new ChangedAnswer(key, old, now));
            }
        });
        if (answers.isEmpty()) {
            throw StateConflict.harmless("problem.encounter-as-it-was");
        }
        FirmEventChange made = new FirmEventChange(
                UUID.randomUUID(),
                firmEvent.id(),
                about,
                name,
                after == null,
                answers,
                grounds.strip(),
                currentUser.person(),
                clock.instant());
        jdbc.sql("""
                        INSERT INTO encounter_change (id, encounter, about, name, removed, answers, grounds, person, at)
                        VALUES (?, ?, ?, ?, ?, ?::jsonb, ?, ?, ?)
                        """)
                .param(made.id())
                .param(made.encounter())
                .param(made.about().name())
                .param(made.name())
                .param(made.removed())
                .param(json.writeValueAsString(answers))
                .param(made.grounds())
                .param(made.person())
                .param(Timestamp.from(made.at()))
                .update();
        auditLog.changed(firmEvent, made, details);
        return made;
    }
}
