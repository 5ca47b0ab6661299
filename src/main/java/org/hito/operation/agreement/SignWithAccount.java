package org.hito.operation.agreement;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.LocksInitiative;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotFound;

/** Lets the current user sign an initiative's members' agreement online, on behalf of a member organisation. */
@CommandRoute(
        name = "sign-agreement-with-account",
        summary = "Sign the agreement for an organisation",
        page = "/initiatives/{id}/agreement/signatures/{organisation}",
        operation = "agreement_sign")
@Irreversible("confirm.sign-agreement")
@LocksInitiative
class SignWithAccount
        implements ButtonCommand<SignWithAccount.Member, SignWithAccount.Member>,
                SubjectLoader<SignWithAccount.Member>,
                ApiView<SignWithAccount.Member, AgreementView> {

    /** @param signer the name of the user who signs for it */
    public record Member(UUID initiative, UUID organisation, String signer) {}

    private static final String NOT_YOURS = "problem.agreement-not-yours";

    private final Members members;
    private final Signatures signatures;
    private final ReadAgreement read;
    private final Initiatives initiatives;
    private final People people;
    private final CommunityCalendar calendar;

    SignWithAccount(
            Members members,
            Signatures signatures,
            ReadAgreement read,
            Initiatives initiatives,
            People people,
            CommunityCalendar calendar) {
        this.members = members;
        this.signatures = signatures;
        this.read = read;
        this.initiatives = initiatives;
        this.people = people;
        this.calendar = calendar;
    }

    /** A member for which the current user cannot sign is not found. */
    @Override
    public Member find(Target target) {
        UUID initiative = target.id("problem.initiative-not-found");
        UUID organisation = target.id("organisation", NOT_YOURS);
        PersonView signer = people.current();
        if (!members.of(initiative, signer.id()).contains(organisation)) {
            throw new NotFound(NOT_YOURS);
        }
        return new Member(initiative, organisation, signer.displayName());
    }

    @Override
    public String title(Member member) {
        return initiatives.get(member.initiative()).name();
    }

    @Override
    public String page(Member member) {
        return "/initiatives/" + member.initiative() + "/agreement";
    }

    @Override
    public Permission permission(Member member) {
        return initiatives.status(member.initiative()).workPermission();
    }

    @Override
    public Member execute(Member member) {
        signatures.add(
                member.initiative(),
                member.organisation(),
                member.signer(),
                calendar.today(),
                false,
                List.of(),
                Map.of());
        return member;
    }

    @Override
    public Redirect redirect(Member member, Member result, Redirect standard) {
        return standard.notice("agreement.signed", "good");
    }

    @Override
    public AgreementView view(Member member) {
        return read.of(member.initiative());
    }
}
