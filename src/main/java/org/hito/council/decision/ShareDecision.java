package org.hito.council.decision;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.rule.Choice;
import org.hito.form.FieldError;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The chair chooses the teams that a strategic decision concerns. Each choice replaces the one before. */
@CommandRoute(
        name = "share-decision",
        summary = "Set the initiatives whose teams are told of a strategic decision, and read its text and outcome",
        page = "/decisions/{id}/teams",
        back = "/decisions/{id}",
        notice = "council.share.saved")
public class ShareDecision
        implements InputCommand<RoundContext, ShareDecision.DecisionTeamsRequest, ShareDecision.DecisionTeams>,
                InlineEdit<RoundContext> {
    static final String SHARED_WITH = "sharedWith";
    private static final String FIELD = "initiatives";

    /** @param initiatives the ids of all that are to read it; an empty list takes it back from all */
    public record DecisionTeamsRequest(@Nullable List<String> initiatives) {}

    public record DecisionTeam(UUID initiative, String name, boolean told) {}

    /** @param items the initiatives that were told, and for the chair those that she can add */
    public record DecisionTeams(List<DecisionTeam> items, boolean editable) {
        public List<DecisionTeam> told() {
            return items.stream().filter(DecisionTeam::told).toList();
        }

        public Set<UUID> toldIds() {
            return told().stream().map(DecisionTeam::initiative).collect(Collectors.toSet());
        }
    }

    private final JdbcClient jdbc;
    private final RoundAccess access;
    private final RoundContextLoader contexts;
    private final SharedDecisions shared;
    private final InAppNotifications notifications;
    private final AuditLog auditLog;

    ShareDecision(
            JdbcClient jdbc,
            RoundAccess access,
            RoundContextLoader contexts,
            SharedDecisions shared,
            InAppNotifications notifications,
            AuditLog auditLog) {
        this.jdbc = jdbc;
        this.access = access;
        this.contexts = contexts;
        this.shared = shared;
        this.notifications = notifications;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asChairToday()
                .unless(context.round().end().outcome() == null, () -> new NotFound("problem.decision-not-found"))
                .unless(!isShareable(context.round().item()), () -> new StateConflict("problem.not-shareable"));
    }

    /** The text of any other matter belongs to one initiative, lists the projects of several, or quotes minutes. */
    private static boolean isShareable(Item item) {
        Choice choice = item.choice();
        return item.initiative() == null
                && Set.of(MatterType.MOTION, MatterType.CHOICE, MatterType.MODEL_RELEASE)
                        .contains(item.type())
                && (choice == null || choice.sum() == null);
    }

    /** The teams of a decision that the user sees. Only the council's members and auditors get any. */
    public DecisionTeams teams(UUID decision) {
        Round round = access.visible(decision);
        return isShareable(round.item())
                        && access.seesMattersOf(null, round.item().body())
                ? teams(round, permission(contexts.context(round)).isGranted())
                : new DecisionTeams(List.of(), false);
    }

    private DecisionTeams teams(Round round, boolean editable) {
        boolean extensible = editable && shared.superseded(List.of(round.id())).isEmpty();
        return new DecisionTeams(
                jdbc.sql("""
                                SELECT i.id AS initiative, i.name, i.id = ANY (s.told) AS told
                                FROM initiative_view i,
                                     (SELECT ARRAY(SELECT unnest(initiatives) FROM council_shared_decision WHERE round = ?) AS told) s
                                WHERE i.id = ANY (s.told)
                                   OR ? AND i.body = ? AND i.status <> 'CLOSED' AND i.exclusion IS DISTINCT FROM 'ANNULLED'
                                ORDER BY lower(i.name), i.id
                                """)
                        .params(round.id(), extensible, round.item().body())
                        .query(Rows.of(DecisionTeam.class))
                        .list(),
                editable);
    }

    @Override
    public DecisionTeamsRequest fromPage(Target target) {
        return new DecisionTeamsRequest(target.parameters().getOrDefault(FIELD, List.of()));
    }

    @Override
    public List<EditField> fields(RoundContext context, Target posted) {
        DecisionTeams teams = teams(context.round(), true);
        Map<String, String> names = teams.items().stream()
                .collect(Collectors.toMap(it -> it.initiative().toString(), DecisionTeam::name));
        return List.of(new EditField(FIELD, "council.share.title", teams.toldIds(), it -> names.getOrDefault(it, it)));
    }

    @Override
    public ChangeLog changes(RoundContext context) {
        return ChangeLog.of(AuditStream.body(context.round().item().body()), CouncilAuditEvents.DECISION_SHARED)
                .about(context.round().id());
    }

    @Override
    public DecisionTeams execute(RoundContext context, DecisionTeamsRequest input, InputCheck check) {
        Round round = context.round();
        DecisionTeams before = teams(round, true);
        Set<String> sent = new HashSet<>(Objects.requireNonNullElse(input.initiatives(), List.of()));
        List<DecisionTeam> chosen = before.items().stream()
                .filter(it -> sent.contains(it.initiative().toString()))
                .toList();
        if (input.initiatives() == null || chosen.size() < sent.size()) {
            check.add(FieldError.of(FIELD, input.initiatives() == null ? "required" : "option"));
        }
        check.validate();
        if (!chosen.equals(before.told())) {
            store(round, chosen);
            before.items().stream()
                    .filter(it -> it.told() != chosen.contains(it))
                    .forEach(it -> updateNotice(round, it));
        }
        return teams(round, true);
    }

    private void store(Round round, List<DecisionTeam> chosen) {
        List<String> ids = chosen.stream().map(it -> it.initiative().toString()).toList();
        jdbc.sql("""
                        INSERT INTO council_shared_decision (round, initiatives) VALUES (?, ?::uuid[])
                        ON CONFLICT (round) DO UPDATE SET initiatives = excluded.initiatives
                        """).params(round.id(), ids.toArray(String[]::new)).update();
        auditLog.record(AuditEntry.of(AuditStream.body(round.item().body()), CouncilAuditEvents.DECISION_SHARED)
                .with("round", round.id().toString())
                .with("title", round.item().title())
                .with(SHARED_WITH, ids)
                .with("toldTeams", chosen.stream().map(DecisionTeam::name).toList()));
    }

    /** Notifies a team that was added, and withdraws the notice of one that was taken off. */
    private void updateNotice(Round round, DecisionTeam before) {
        String path = "/decisions/" + round.id() + "/summary";
        if (before.told()) {
            notifications.withdraw(CouncilAuditEvents.DECISION_SHARED, before.initiative(), Map.of("path", path));
        } else {
            notifications.put(
                    Stream.of(TeamRole.DIRECTOR, TeamRole.PROFESSIONAL, TeamRole.SECRETARY)
                            .map(it -> InAppNotifications.key(it.modelName(), before.initiative()))
                            .toList(),
                    CouncilAuditEvents.DECISION_SHARED,
                    Map.of("title", round.item().title(), "name", before.name(), "path", path),
                    before.initiative());
        }
    }
}
