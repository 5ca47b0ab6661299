package org.hito.firms.referral;

import java.util.List;
import java.util.UUID;
import org.hito.audit.Trail;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.need.Need;
import org.hito.initiative.RecordAccess;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and stores referrals. */
@Component
public class Referrals implements SubjectLoader<Referral> {

    private static final Rows<Referral> ROW = Rows.of(Referral.class);
    private static final String NOT_FOUND = "problem.referral-not-found";

    private final JdbcClient jdbc;
    private final RecordAccess access;
    private final CurrentActor actor;
    private final Trail trail;

    Referrals(JdbcClient jdbc, RecordAccess access, CurrentActor actor, Trail trail) {
        this.jdbc = jdbc;
        this.access = access;
        this.actor = actor;
        this.trail = trail;
    }

    /** The newest first. Whoever may read a need may read its referrals. */
    public List<Referral> of(List<Need> needs) {
        return needs.isEmpty()
                ? List.of()
                : jdbc.sql("SELECT * FROM business_referral WHERE need = ANY (?) ORDER BY referred_on DESC, id")
                        .param(needs.stream().map(Need::id).toArray(UUID[]::new))
                        .query(ROW)
                        .list();
    }

    /** Inserts or replaces the referral, and logs the event. */
    Referral save(String event, Referral it) {
        jdbc.sql(
                        """
                        INSERT INTO business_referral (id, initiative, need, institution, referred_on, notes, outcome, decided_on, amount, person)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        ON CONFLICT (id) DO UPDATE SET institution = excluded.institution, referred_on = excluded.referred_on, notes = excluded.notes,
                          outcome = excluded.outcome, decided_on = excluded.decided_on, amount = excluded.amount, person = excluded.person
                        """)
                .params(it.id(), it.initiative(), it.need(), it.institution(), it.referredOn())
                .param(it.notes())
                .param(it.outcome().name())
                .param(it.decidedOn())
                .param(it.amount())
                .param(actor.person())
                .update();
        trail.record(ReferralRecords.TYPE.entry(event, it));
        return it;
    }

    @Override
    public Referral find(Target target) {
        return jdbc.sql("SELECT * FROM business_referral WHERE id = ?")
                .param(target.id(NOT_FOUND))
                .query(ROW)
                .optional()
                .filter(it -> access.mayRead(ReferralRecords.TYPE, it.initiative()))
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    @Override
    public String page(Referral referral) {
        return "/needs/" + referral.need();
    }

    @Override
    public String title(Referral referral) {
        return referral.institution();
    }
}
