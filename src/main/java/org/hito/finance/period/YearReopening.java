package org.hito.finance.period;

import java.util.UUID;
import org.hito.annulment.Annullable;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.finance.FinanceAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lets the director reopen a closed financial year, by annulling the record that closed it. */
@Component
class YearReopening implements Annullable<ClosedYear> {

    private final ClosedYears years;
    private final Annulments annulments;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final InitiativeLocks locks;
    private final MessageSource messages;

    YearReopening(
            ClosedYears years,
            Annulments annulments,
            Initiatives initiatives,
            InitiativeAccess access,
            TeamAccess team,
            InitiativeLocks locks,
            MessageSource messages) {
        this.years = years;
        this.annulments = annulments;
        this.initiatives = initiatives;
        this.access = access;
        this.team = team;
        this.locks = locks;
        this.messages = messages;
    }

    @Override
    public String type() {
        return ClosedYears.TYPE;
    }

    @Override
    public ClosedYear find(UUID id) {
        return years.find(id)
                .filter(it -> team.readsConfidential(it.initiative()))
                .orElseThrow(() -> new NotFound("problem.not-found"));
    }

    @Override
    public ClosedYear lock(UUID id) {
        ClosedYear year = find(id);
        locks.lock(year.initiative());
        return year;
    }

    @Override
    public String title(ClosedYear year) {
        Object[] number = {String.valueOf(year.year())};
        return messages.getMessage("closed-year.title", number, LocaleContextHolder.getLocale());
    }

    @Override
    public String page(ClosedYear year) {
        return "/initiatives/" + year.initiative() + "/funding?year=" + year.year();
    }

    @Override
    public Permission permission(ClosedYear year) {
        Initiative initiative = initiatives.get(year.initiative());
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(initiative.status().workPermission());
    }

    @Override
    public void annul(ClosedYear year, String grounds) {
        AuditEntry entry = AuditEntry.of(
                        AuditStream.initiative(year.initiative()), FinanceAuditEvents.FINANCIAL_YEAR_REOPENED)
                .with("ofInitiative", year.initiative().toString())
                .with("year", year.year());
        annulments.add(type(), year.id(), grounds, null, entry);
    }
}
