package org.hito.firms.anchor;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;

/** Records that a large firm is an anchor firm, and which smaller firms it helps to grow. */
@Order(1)
@CommandRoute(
        name = "name-anchor",
        summary = "Record an anchor firm and the firms linked to it",
        page = "/initiatives/{id}/anchors/new",
        api = "POST /api/initiatives/{id}/anchors",
        operation = "anchor_name",
        status = HttpStatus.CREATED,
        notice = "anchor.recorded",
        back = "/initiatives/{id}/anchors")
@CommandForm(title = "anchor.name")
public class NameAnchor implements FormCommand<Initiative, AnchorFirm> {

    private final AnchorFirms anchors;
    private final AnchorVersions versions;
    private final Participation participation;
    private final TeamAccess team;

    NameAnchor(AnchorFirms anchors, AnchorVersions versions, Participation participation, TeamAccess team) {
        this.anchors = anchors;
        this.versions = versions;
        this.participation = participation;
        this.team = team;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    /** @param existing the initiative's anchor firms */
    public Permission hasCandidates(UUID initiative, List<AnchorFirm> existing) {
        List<RegisteredParticipant> firms = participation.firms(initiative);
        return enough(firms, candidates(firms, existing));
    }

    private static Permission enough(List<RegisteredParticipant> firms, List<RegisteredParticipant> candidates) {
        return Permission.granted()
                .unless(firms.size() < 2 || candidates.isEmpty(), () -> new StateConflict("problem.no-firm-to-anchor"));
    }

    private static List<RegisteredParticipant> candidates(
            List<RegisteredParticipant> firms, List<AnchorFirm> existing) {
        Set<UUID> known = existing.stream().map(it -> it.firm().id()).collect(Collectors.toSet());
        return firms.stream()
                .filter(it -> !known.contains(it.organisation()))
                .sorted(Comparator.comparing(it -> !it.actor().anchor()))
                .toList();
    }

    /** Firms that the register marks as anchors are offered first, and the first of them is last among the linked firms. */
    @Override
    public FormPrefill prefill(Initiative initiative) {
        List<RegisteredParticipant> firms = participation.firms(initiative.id());
        List<RegisteredParticipant> free = candidates(firms, anchors.of(initiative.id()));
        enough(firms, free).require();
        UUID first = free.get(0).organisation();
        List<RegisteredParticipant> pulled = firms.stream()
                .sorted(Comparator.comparing(it -> it.organisation().equals(first)))
                .toList();
        return new FormPrefill(
                null, Map.of("anchors", AnchorVersions.options(free), "firms", AnchorVersions.options(pulled)));
    }

    @Override
    public AnchorFirm execute(Initiative initiative, FormInput input) {
        return versions.add(initiative.id(), null, input);
    }

    @Override
    public Redirect redirect(Initiative initiative, AnchorFirm anchor, Redirect standard) {
        return standard.to(anchors.page(anchor));
    }

    @Override
    public String location(AnchorFirm anchor) {
        return "/api" + anchors.page(anchor);
    }
}
