package org.hito.initiative.page;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.record.RecordLookup;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Milestone;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.closure.InitiativeEndDates;
import org.hito.initiative.closure.PendingClosures;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Builds the header, navigation and phase progress line of an initiative's pages for the current user. */
@Component
public class InitiativeFrames {

    private final InitiativeAccess access;
    private final People people;
    private final DateFormatter dateFormatter;
    private final InitiativeEndDates initiativeEndDates;
    private final DossierRestrictions dossierRestrictions;
    private final PendingClosures pendingClosures;
    private final SingletonSupplier<List<SectionPage>> pages;
    private final RecordLookup records;

    InitiativeFrames(
            InitiativeAccess access,
            People people,
            DateFormatter dateFormatter,
            InitiativeEndDates initiativeEndDates,
            DossierRestrictions dossierRestrictions,
            PendingClosures pendingClosures,
            ObjectProvider<SectionPage> pages,
            RecordLookup records) {
        this.access = access;
        this.people = people;
        this.dateFormatter = dateFormatter;
        this.initiativeEndDates = initiativeEndDates;
        this.dossierRestrictions = dossierRestrictions;
        this.pendingClosures = pendingClosures;
        this.pages = SingletonSupplier.of(() -> pages.stream().toList());
        this.records = records;
    }

    /** Returns the frame if the current user sees more than the initiative's name, and 404 otherwise. */
    public InitiativeFrame of(UUID id) {
        return of(access.visible(id));
    }

    public InitiativeFrame of(Initiative initiative) {
        InitiativeAccess.Sight sight = access.sight(initiative);
        boolean recused = sight == InitiativeAccess.Sight.BODY && dossierRestrictions.areRestricted(initiative.id());
        Map<UUID, PersonView> directors = people.all(initiative.directors());
        return new InitiativeFrame(
                initiative.id(),
                initiative.reference(),
                initiative.name(),
                initiative.status(),
                initiative.phase(),
                name(directors, initiative.director()),
                initiative.standIn() == null ? null : name(directors, initiative.standIn()),
                initiative.standInUntil(),
                initiative.activityName(),
                initiative.territory(),
                initiative.demo(),
                initiative.exclusion(),
                initiative.late(dateFormatter.today()),
                initiative.heldUntil(),
                initiativeEndDates.of(initiative),
                initiative.status().open()
                        && initiative.hasOperated()
                        && pendingClosures.closureInProgress(initiative.id()),
                sight,
                new InitiativeMenu(
                        pages.obtain(),
                        new SectionPage.Reader(initiative, sight, recused),
                        paths -> records.listsWithRecords(initiative.id(), paths)),
                initiative.hasApprovedStrategy());
    }

    private static String name(Map<UUID, PersonView> people, UUID person) {
        return Optional.ofNullable(people.get(person))
                .map(PersonView::displayName)
                .orElse("");
    }

    /** The initiative's progress through its phases, with today marked. */
    public PhaseProgressLine line(Initiative initiative) {
        return line(initiative.status(), initiative.milestones(), initiative.phase(), initiative.registeredAt());
    }

    public PhaseProgressLine line(InitiativeList.Row row) {
        return line(row.status(), row.milestones(), row.phase(), row.registeredAt());
    }

    private PhaseProgressLine line(
            InitiativeStatus status, List<Milestone> milestones, @Nullable Phase running, Instant registeredAt) {
        PhaseProgressLine line = PhaseProgressLine.of(
                milestones.stream()
                        .map(it -> new PhaseProgressLine.Step(
                                it.phase().name(),
                                status == InitiativeStatus.CLOSED && it.status() == MilestoneStatus.PENDING
                                        ? "NOT_REACHED"
                                        : it.status().name(),
                                it.round(),
                                it.undocumented() ? null : it.planned(),
                                it.decided() == null || it.undocumented() ? null : dateFormatter.date(it.decided()),
                                it.broughtIn()))
                        .toList(),
                running == null ? null : running.name(),
                dateFormatter.date(registeredAt),
                dateFormatter.today());
        return status == InitiativeStatus.ON_HOLD ? withoutLateMarks(line) : line;
    }

    /** Removes the late marks, because nothing is late during a hold. */
    private static PhaseProgressLine withoutLateMarks(PhaseProgressLine line) {
        return new PhaseProgressLine(
                line.legs().stream()
                        .map(it -> new PhaseProgressLine.Leg(it.step(), it.number(), it.state(), it.walked(), false))
                        .toList(),
                false);
    }
}
