package org.hito.firms.commitment;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.commitment.CommitmentWithResult.Result;
import org.hito.firms.need.Need;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.ParticipantCommitments;
import org.hito.organisation.register.ParticipantCommitments.StoredCommitment;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Reads what organisations have promised to an initiative and whether they kept it, for users who may see its
 * participants. A commitment of money shows who is in debt, so only the team and auditors may read it.
 */
@Component
@LocksInitiative("SELECT initiative FROM actor_commitment_view WHERE id = :id")
public class Commitments implements SubjectLoader<CommitmentWithResult> {

    static final String UNKNOWN = "problem.commitment-not-found";

    private final ParticipantCommitments participantCommitments;
    private final CommitmentTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final AsOfReader asOfReader;

    Commitments(
            ParticipantCommitments participantCommitments,
            CommitmentTable table,
            Initiatives initiatives,
            InitiativeAccess access,
            TeamAccess team,
            CommunityCalendar calendar,
            AsOfReader asOfReader) {
        this.participantCommitments = participantCommitments;
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.team = team;
        this.calendar = calendar;
        this.asOfReader = asOfReader;
    }

    /** Sorted by the organisation's name. */
    public List<CommitmentWithResult> of(UUID initiative) {
        access.visible(initiative);
        return withResults(participantCommitments.of(initiative).stream()
                .filter(this::isReadable)
                .toList());
    }

    /** Returns the organisation's commitments that the current user may see. */
    List<CommitmentWithResult> ofOrganisation(UUID organisation) {
        return withResults(participantCommitments.ofOrganisation(organisation).stream()
                .filter(it -> access.seesMoreThanName(initiatives.get(it.initiative())))
                .filter(this::isReadable)
                .toList());
    }

    /** Returns all commitments of an organisation, for its own view. */
    List<CommitmentWithResult> allOfOrganisation(UUID organisation) {
        return withResults(participantCommitments.ofOrganisation(organisation));
    }

    /** Users who may not see its initiative get "not found". */
    public CommitmentWithResult get(UUID id) {
        return asOfReader.readExisting("actor_commitment", id, () -> known(id));
    }

    private CommitmentWithResult known(UUID id) {
        StoredCommitment found = participantCommitments.find(id).orElseThrow(() -> new NotFound(UNKNOWN));
        team.requireVisible(found.initiative(), UNKNOWN);
        if (!isReadable(found)) {
            throw new NotFound(UNKNOWN);
        }
        return withResults(List.of(found)).get(0);
    }

    /** Returns the commitments of a check, in the order of the form's rows. */
    List<CommitmentWithResult> ofCheck(UUID ask) {
        return withResults(table.commitmentsOfCheck(ask).stream()
                .map(it -> participantCommitments.find(it).orElseThrow())
                .toList());
    }

    private boolean isReadable(StoredCommitment it) {
        return it.commitment().kind() != CommitmentKind.MONEY
                || team.readsConfidential(initiatives.get(it.initiative()));
    }

    private List<CommitmentWithResult> withResults(List<StoredCommitment> found) {
        Map<UUID, Result> results =
                table.results(found.stream().map(StoredCommitment::id).toList());
        return found.stream()
                .map(it -> new CommitmentWithResult(
                        it.id(),
                        it.initiative(),
                        new Need.Firm(it.organisation(), it.commitment().actor()),
                        it.commitment(),
                        status(it, results.get(it.id())),
                        results.get(it.id())))
                .toList();
    }

    private CommitmentStatus status(StoredCommitment it, @Nullable Result result) {
        if (result != null) {
            return result.kept().standing;
        }
        var until = it.commitment().until();
        return until != null && until.isBefore(calendar.today()) ? CommitmentStatus.TO_TELL : CommitmentStatus.RUNNING;
    }

    @Override
    public CommitmentWithResult find(Target target) {
        return get(target.id(UNKNOWN));
    }

    @Override
    public String page(CommitmentWithResult commitment) {
        return "/initiatives/" + commitment.initiative() + "/commitments";
    }

    @Override
    public String title(CommitmentWithResult commitment) {
        return commitment.by().name();
    }
}
