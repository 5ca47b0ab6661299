package org.hito.operation.agreement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.page.OverviewFollowUps;
import org.hito.platform.problem.NotFound;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Reads the members' agreement. Users who see the initiative get all signatures. Other users who may sign for a member get
 * only the text and that member.
 */
@Component
@Order(2)
public class ReadAgreement implements OverviewFollowUps {

    private static final int NAMED = 3;

    private final AgreementTable agreementTable;
    private final Members members;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final People people;
    private final MessageSource messages;
    private final Commands commands;

    ReadAgreement(
            AgreementTable agreementTable,
            Members members,
            Initiatives initiatives,
            InitiativeAccess access,
            People people,
            MessageSource messages,
            Commands commands) {
        this.agreementTable = agreementTable;
        this.members = members;
        this.initiatives = initiatives;
        this.access = access;
        this.people = people;
        this.messages = messages;
        this.commands = commands;
    }

    /** Whether the agreement can no longer be changed or signed. */
    public boolean over(UUID initiative) {
        return initiatives.status(initiative) == InitiativeStatus.CLOSED;
    }

    public AgreementView of(UUID id) {
        Initiative initiative = initiatives.get(id);
        Set<UUID> mine = members.of(id, people.current().id());
        boolean sees = access.seesMoreThanName(initiative);
        Optional<Agreement> text = agreementTable.last(id);
        if (!sees && (mine.isEmpty() || text.isEmpty())) {
            throw new NotFound("problem.initiative-not-found");
        }
        boolean showEvidence = sees && !access.sight(initiative).submittedOnly();
        Map<UUID, String> all = members.of(id);
        if (!sees) {
            all.keySet().retainAll(mine);
        }
        List<Signature> signatures = agreementTable.signatures(id).stream()
                .filter(it -> sees || mine.contains(members.currentId(all, it.organisation())))
                .toList();
        return new AgreementView(
                id,
                initiative.name(),
                text.map(Agreement::version).orElse(null),
                text.map(Agreement::text).orElse(null),
                text.map(Agreement::at).orElse(null),
                signatures.stream().map(it -> signed(all, it, showEvidence)).toList(),
                missing(all, text, signatures).stream()
                        .map(it ->
                                new AgreementView.Missing(it, Objects.requireNonNull(all.get(it)), mine.contains(it)))
                        .toList(),
                may(initiative));
    }

    private List<String> may(Initiative initiative) {
        List<String> may = new ArrayList<>();
        if (commands.permits(WriteAgreement.class, initiative)) {
            may.add("write");
        }
        if (commands.permits(SignAgreement.class, initiative)) {
            may.add("record");
        }
        return may;
    }

    /** Whether the reader may see the initiative's own pages and navigation. */
    public boolean seesInitiative(UUID id) {
        return access.seesMoreThanName(initiatives.get(id));
    }

    /** @param showEvidence whether the reader may see the scans of paper signatures, which belong to the team */
    private AgreementView.Signed signed(Map<UUID, String> all, Signature it, boolean showEvidence) {
        return new AgreementView.Signed(
                members.name(all, it.organisation()),
                it.signer(),
                it.version(),
                it.signedOn(),
                it.onPaper(),
                showEvidence ? it.evidence() : List.of());
    }

    /** The members that have not signed the current version. */
    private List<UUID> missing(Map<UUID, String> all, Optional<Agreement> text, List<Signature> signatures) {
        if (text.isEmpty()) {
            return List.of();
        }
        Set<UUID> signed = signatures.stream()
                .filter(it -> it.version() == text.get().version())
                .map(it -> members.currentId(all, it.organisation()))
                .collect(Collectors.toSet());
        return all.keySet().stream().filter(it -> !signed.contains(it)).toList();
    }

    /** The same with their names, for the form that records a signature. */
    Map<UUID, String> missing(UUID id) {
        Map<UUID, String> all = members.of(id);
        all.keySet().retainAll(missing(all, agreementTable.last(id), agreementTable.signatures(id)));
        return all;
    }

    @Override
    public List<Line> linesFor(Initiative initiative) {
        String path = "/initiatives/" + initiative.id() + "/agreement";
        if (agreementTable.last(initiative.id()).isEmpty()) {
            return initiative.milestone(Phase.STRUCTURING).status().approved()
                    ? List.of(new Line(text("agreement.title"), text("agreement.unwritten"), path))
                    : List.of();
        }
        List<String> missing = List.copyOf(missing(initiative.id()).values());
        String names = missing.stream().limit(NAMED).collect(Collectors.joining(", "));
        String note = text("agreement.some-missing", names, Math.max(0, missing.size() - NAMED));
        return missing.isEmpty() ? List.of() : List.of(new Line(text("agreement.title"), note, path));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
