package org.hito.publication.document;

import static org.hito.publication.document.AllowedAnswers.DEFINE_VISION;
import static org.hito.publication.document.AllowedAnswers.REGISTER_INITIATIVE;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;
import org.hito.platform.print.Block;

/** The page for a reader who reads no other: the opportunity, the vision, a few figures and the milestones. */
record SummaryPage(ClusterFacts facts, DocumentText text) {

    /** With these lengths the summary fits one page. The chapters have the whole texts. */
    private static final Excerpt OPPORTUNITY = new Excerpt(600);

    private static final Excerpt VISION = new Excerpt(250);
    private static final Excerpt SOURCE = new Excerpt(100);
    private static final int FIGURES = 6;

    private record Event(String name, String date) {}

    /** Whether the summary has all of this opportunity, so that no chapter needs to repeat it. */
    static boolean hasWhole(String opportunity) {
        return OPPORTUNITY.of(opportunity).equals(opportunity);
    }

    List<Block> blocks() {
        Answers registration = facts.of(REGISTER_INITIATIVE);
        Answers vision = facts.of(DEFINE_VISION);
        ClusterSize size = ClusterSize.of(facts, text);
        List<Block.Figure> results = new ResultsSection(facts, text).headlines();
        Section page = Section.of(text, "summary", Approval.UNSTATED)
                .label(marked(text.get("opportunity"), registration.approval()))
                .prose(OPPORTUNITY.of(registration.text("opportunity")))
                .label(marked(StrategyChapter.visionTitle(vision, text), vision.approval()))
                .quote(VISION.of(vision.text("vision")))
                .label(marked(
                        text.get("summary.figures"), size.figures().isEmpty() ? Approval.UNSTATED : size.approval()))
                .figures(
                        results.isEmpty()
                                ? figures(size)
                                : figures(size).stream()
                                        .limit(FIGURES - ResultsSection.HEADLINES)
                                        .toList())
                .note(size.source().isEmpty() ? "" : text.get("source", SOURCE.of(size.source())))
                .label(text.get("results"))
                .figures(results)
                .note(new ProjectsChapter(facts.projects(), text).need())
                .label(text.get("summary.milestones"))
                .add(milestones());
        return Stream.concat(Stream.of(page.heading(1, "", false)), page.blocks().stream())
                .toList();
    }

    private String marked(String label, Approval approval) {
        return approval.pending() ? text.get("summary.not-approved", label) : label;
    }

    /** The size of the cluster, and then that of its initiative. */
    private List<Block.Figure> figures(ClusterSize size) {
        List<Block.Figure> own = new ArrayList<>();
        if (facts.participating() > 0) {
            own.add(text.measure(BigDecimal.valueOf(facts.participating()), "", text.get("figure.participants")));
        }
        own.addAll(new PlanChapter(facts, text).pledged().stream().limit(1).toList());
        return Stream.concat(size.figures().stream().limit(FIGURES - own.size()), own.stream())
                .toList();
    }

    private List<Block> milestones() {
        Initiative initiative = facts.initiative();
        List<Event> events = new ArrayList<>();
        for (Milestone milestone : initiative.milestones()) {
            Phase phase = milestone.phase();
            if (phase == Phase.IMPLEMENTATION
                    && initiative.launchedOn() != null
                    && !initiative.milestone(Phase.STRUCTURING).undocumented()) {
                events.add(new Event(
                        text.get("milestone.launch"),
                        text.get("milestone.launched", text.day(initiative.launchedOn()))));
            }
            events.add(new Event(phase.numeral() + ". " + text.shared("Phase." + phase), state(milestone)));
        }
        return new TableBuilder<>(text, events)
                .column("phase", 1, Event::name)
                .column("state", 1, Event::date)
                .build();
    }

    private String state(Milestone milestone) {
        Approval approval = facts.milestones().getOrDefault(milestone.phase(), Approval.PENDING);
        if (approval.day() != null) {
            boolean conditional = approval.state() == Approval.State.APPROVED_WITH_CONDITIONS;
            return text.get(conditional ? "milestone.conditional" : "milestone.approved", text.day(approval.day()));
        }
        if (!approval.pending()) {
            return text.get("milestone.completed");
        }
        if (facts.initiative().closedAt() != null) {
            return text.get("milestone.not-reached");
        }
        return milestone.planned().isBefore(facts.today())
                ? text.get("milestone.pending")
                : text.get("milestone.planned", text.day(milestone.planned()));
    }
}
