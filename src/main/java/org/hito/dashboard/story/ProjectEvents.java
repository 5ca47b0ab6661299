package org.hito.dashboard.story;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.HistoryEntry;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.platform.Ids;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.decision.GateDecisionView;
import org.hito.project.money.ProjectFunding;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Projects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The lines about each project's releases, returns and end. The entries are already redacted, so a council reads only of those submitted to it. */
@Component
class ProjectEvents {

    /** The events whose own sentence tells them, each with its look. */
    private static final Map<String, String> TOLD = Map.of(
            ProjectAuditEvents.IMPORTED, "REGISTERED",
            ProjectAuditEvents.FINISHED_ELSEWHERE, "GO",
            ProjectAuditEvents.REOPENED, "RETURNED",
            ProjectAuditEvents.ENDED_WITH_INITIATIVE, "CLOSED",
            ProjectAuditEvents.HANDED_OVER, "CLOSED");

    static final Set<String> EVENTS = Stream.concat(TOLD.keySet().stream(), Stream.of(ProjectAuditEvents.GATE_DECIDED))
            .collect(Collectors.toUnmodifiableSet());

    private final Projects projects;
    private final StoryTexts texts;

    ProjectEvents(Projects projects, StoryTexts texts) {
        this.projects = projects;
        this.texts = texts;
    }

    /** @param readsWork whether the user may open the gate decisions of all the initiative's projects */
    Stream<StoryLine> lines(UUID initiative, List<DescribedEntry> entries, boolean readsWork) {
        Map<UUID, String> names = projects.names(initiative);
        Map<UUID, Integer> decisions = new HashMap<>();
        List<StoryLine> lines = new ArrayList<>();
        for (DescribedEntry described : entries) {
            HistoryEntry entry = described.entry();
            UUID project = Ids.find(entry.text("project")).orElse(null);
            String name = project == null ? null : names.get(project);
            if (project == null || name == null) {
                continue;
            }
            String page = "/projects/" + project;
            String look = TOLD.get(entry.event());
            if (look != null) {
                lines.add(StoryLine.of(entry, described.sentence(), List.of(), page, look));
            } else if (entry.event().equals(ProjectAuditEvents.GATE_DECIDED)) {
                int number = decisions.merge(project, 1, Integer::sum);
                gate(entry, name, readsWork ? GateDecisionView.page(project, number) : page)
                        .ifPresent(lines::add);
            }
        }
        return lines.stream();
    }

    /** Tells each return and cancellation, the gates that fund or complete a project, and others if they release money or have warnings. */
    private Optional<StoryLine> gate(HistoryEntry entry, String name, String url) {
        String decision = entry.text("decision");
        String gate = entry.text("gate");
        boolean passed = decision.equals(GateOutcome.GO.name());
        Map<String, @Nullable Object> data = Objects.requireNonNullElse(entry.data(), Map.of());
        BigDecimal released =
                data.get("released") instanceof Number it ? new BigDecimal(it.toString()) : BigDecimal.ZERO;
        Stream<String> warnings = data.get("warnings") instanceof List<?> all
                ? Stream.of(texts.text("story.project.warnings", all.size()))
                : Stream.empty();
        List<String> details = Stream.concat(texts.quote("story.reason", passed ? "" : entry.text("grounds")), warnings)
                .toList();
        boolean always = !passed || gate.equals(Gate.G2.name()) || gate.equals(Gate.G4.name());
        if (!always && released.signum() == 0 && details.isEmpty()) {
            return Optional.empty();
        }
        String key = "story.project." + decision;
        String by = entry.text("item").isEmpty() ? ".person" : ".council";
        Object[] arguments = {
            name,
            texts.amount(released, ProjectFunding.CURRENCY),
            texts.find("Gate." + gate).orElse(""),
            released.signum()
        };
        String look = decision.equals(GateOutcome.RECYCLE.name()) ? "RETURNED" : decision;
        return texts.find(key + "." + gate + by, arguments)
                .or(() -> texts.find(key + by, arguments))
                .map(it -> StoryLine.of(entry, it, details, url, look));
    }
}
