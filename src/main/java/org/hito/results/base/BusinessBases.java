package org.hito.results.base;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.hito.results.base.BusinessBase.FirmNotRenewed;
import org.hito.results.base.BusinessBase.FirmOutsideBase;
import org.hito.results.base.BusinessBase.OutsideReason;
import org.springframework.context.MessageSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads an initiative's business base (all firms of its cluster, counted from the mercantile register) for the current user. */
@Component
@LocksInitiative("SELECT initiative FROM results_extract WHERE id = :id")
public class BusinessBases implements SubjectLoader<RegisterExtract> {

    public static final String PAGE = "/initiatives/{id}/business-base";

    private static final String NOT_FOUND = "problem.extract-not-found";

    private final JdbcClient jdbc;
    private final ExtractTable table;
    private final Participation participation;
    private final Organisations organisations;
    private final TeamAccess team;
    private final MessageSource texts;

    BusinessBases(
            JdbcClient jdbc,
            ExtractTable table,
            Participation participation,
            Organisations organisations,
            TeamAccess team,
            MessageSource texts) {
        this.jdbc = jdbc;
        this.table = table;
        this.participation = participation;
        this.organisations = organisations;
        this.team = team;
        this.texts = texts;
    }

    /** The base by the newest extract. The caller has checked that the user sees the initiative. */
    public BusinessBase of(Initiative initiative) {
        return by(initiative, extract -> true);
    }

    BusinessBase by(Initiative initiative, Predicate<RegisterExtract> chosen) {
        ClusterScope scope = scope(initiative);
        List<Organisation> participants = participants(initiative.id());
        List<RegisterExtract> extracts = table.of(initiative.id());
        RegisterExtract extract = extracts.stream().filter(chosen).findFirst().orElse(null);
        if (extract == null) {
            return BusinessBase.withoutExtract(participants.size(), scope, extracts);
        }
        ExtractTable.Matches matches = table.match(extract, nits(participants));
        int participating = matches.active().size();
        boolean confidential = team.readsConfidential(initiative.id());
        return new BusinessBase(
                extract.firms(),
                participating,
                extract.shareOf(participating),
                extract.asOf(),
                extract.newFirms(),
                extract.closedFirms(),
                participants.size(),
                scope,
                !scope.selectsSameAs(extract.scope()),
                confidential ? outside(participants, matches) : List.of(),
                extracts,
                extract.notRenewed(),
                confidential ? notRenewed(participants, matches) : List.of(),
                extract.ciiuRevision(),
                extract.remarks().stream().map(it -> it.in(texts)).toList(),
                null);
    }

    private static List<FirmNotRenewed> notRenewed(List<Organisation> participants, ExtractTable.Matches matches) {
        Set<Long> lapsed = Set.copyOf(matches.lapsed());
        return participants.stream()
                .filter(it ->
                        Stream.ofNullable(it.taxId()).map(FirmCounter::number).anyMatch(lapsed::contains))
                .map(it -> new FirmNotRenewed(it.id(), it.name()))
                .sorted(Comparator.comparing(FirmNotRenewed::name))
                .toList();
    }

    ClusterScope scope(Initiative initiative) {
        return jdbc.sql("SELECT * FROM results_cluster_scope WHERE initiative = ?")
                .param(initiative.id())
                .query(Rows.of(ClusterScope.class))
                .optional()
                .orElseGet(() -> new ClusterScope(initiative.id(), initiative.economicActivity(), ""));
    }

    List<Organisation> participants(UUID initiative) {
        return organisations.known(participation.firms(initiative).stream()
                .map(RegisteredParticipant::organisation)
                .collect(Collectors.toSet()));
    }

    static Set<Long> nits(List<Organisation> firms) {
        return firms.stream()
                .flatMap(it -> Stream.ofNullable(it.taxId()))
                .map(FirmCounter::number)
                .collect(Collectors.toSet());
    }

    private static List<FirmOutsideBase> outside(List<Organisation> participants, ExtractTable.Matches matches) {
        Set<Long> active = Set.copyOf(matches.active());
        List<FirmOutsideBase> outside = new ArrayList<>();
        for (Organisation firm : participants) {
            TaxId nit = firm.taxId();
            if (nit == null) {
                outside.add(new FirmOutsideBase(firm.id(), firm.name(), OutsideReason.NO_NIT));
            } else if (!active.contains(FirmCounter.number(nit))) {
                boolean cancelled = matches.cancelled().contains(FirmCounter.number(nit));
                outside.add(new FirmOutsideBase(
                        firm.id(), firm.name(), cancelled ? OutsideReason.CANCELLED : OutsideReason.NOT_LISTED));
            }
        }
        outside.sort(Comparator.comparing(FirmOutsideBase::reason).thenComparing(FirmOutsideBase::name));
        return outside;
    }

    @Override
    public RegisterExtract find(Target target) {
        RegisterExtract extract = table.find(target.id(NOT_FOUND)).orElseThrow(() -> new NotFound(NOT_FOUND));
        team.requireVisible(extract.initiative(), NOT_FOUND);
        return extract;
    }

    @Override
    public String page(RegisterExtract extract) {
        return PAGE.replace("{id}", extract.initiative().toString());
    }

    @Override
    public String title(RegisterExtract extract) {
        return extract.source();
    }

    @Override
    public UUID initiative(RegisterExtract extract) {
        return extract.initiative();
    }
}
