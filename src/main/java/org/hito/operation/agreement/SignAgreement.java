package org.hito.operation.agreement;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;

/**
 * Records that an organisation has signed an initiative's members' agreement on paper. The team's director or
 * professional may do so.
 */
@CommandRoute(
        name = "sign-agreement",
        summary = "Record a member's signature on paper",
        page = "/initiatives/{id}/agreement/record",
        api = "POST /api/initiatives/{id}/agreement/signatures",
        operation = "agreement_record",
        back = "/initiatives/{id}/agreement")
@CommandForm(title = "agreement.record")
class SignAgreement implements FormCommand<Initiative, None>, ApiView<Initiative, AgreementView> {

    private final ReadAgreement read;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final Signatures signatures;
    private final People people;

    SignAgreement(
            ReadAgreement read, TeamAccess team, CommunityCalendar calendar, Signatures signatures, People people) {
        this.read = read;
        this.team = team;
        this.calendar = calendar;
        this.signatures = signatures;
        this.people = people;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return people.current().human().and(team.permission(initiative));
    }

    /** Offers the members that have not signed. If all have signed, or there is no text, there is nothing to record. */
    @Override
    public FormPrefill prefill(Initiative initiative) {
        Map<UUID, String> missing = read.missing(initiative.id());
        if (missing.isEmpty()) {
            throw StateConflict.harmless("problem.agreement-nobody-missing");
        }
        return new FormPrefill(
                null,
                Map.of(
                        "members",
                        missing.entrySet().stream()
                                .map(it -> new FormOption(it.getKey().toString(), it.getValue()))
                                .toList()));
    }

    @Override
    public None execute(Initiative initiative, FormInput input) {
        SignAgreementForm form =
                input.validate(SignAgreementForm.class, answers -> answers.notInFuture("signedOn", calendar));
        signatures.add(
                initiative.id(),
                form.organisation(),
                form.signer(),
                form.signedOn(),
                true,
                Objects.requireNonNullElse(form.evidence(), List.of()),
                input.evidence());
        return None.NONE;
    }

    @Override
    public Redirect redirect(Initiative initiative, None result, Redirect standard) {
        return standard.notice("agreement.signed", "good");
    }

    @Override
    public AgreementView view(Initiative initiative) {
        return read.of(initiative.id());
    }
}
