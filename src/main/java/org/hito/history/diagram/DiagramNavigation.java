package org.hito.history.diagram;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.lookup.InitiativeYears;
import org.hito.platform.RequestCache;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds the diagrams of a lifecycle, and names each by the milestone, phase, stage or year that it belongs to. */
@Component
public class DiagramNavigation {

    /** A link to a diagram. */
    public record Crumb(String name, String path) {}

    private record Tree(String process, UUID key) {}

    private final Processes processes;
    private final Models models;
    private final InitiativeYears years;
    private final AsOfReader asOfReader;
    private final MessageSource messages;

    DiagramNavigation(
            Processes processes, Models models, InitiativeYears years, AsOfReader asOfReader, MessageSource messages) {
        this.processes = processes;
        this.models = models;
        this.years = years;
        this.asOfReader = asOfReader;
        this.messages = messages;
    }

    /** Oldest first. A reopened project and a corrected request have several. */
    public List<ProcessNode> roots(Lifecycle lifecycle) {
        List<ProcessNode> roots = tree(lifecycle.process(), lifecycle.key()).stream()
                .map(it -> UnsubmittedChecks.hiddenIn(it, lifecycle.readable()))
                .toList();
        if (roots.isEmpty()) {
            throw notFound();
        }
        return roots;
    }

    /** The latest of the {@link #roots}. */
    public ProcessNode root(Lifecycle lifecycle) {
        List<ProcessNode> roots = roots(lifecycle);
        return roots.getLast();
    }

    /**
     * Returns the processes from the root down to this one; 404 if it belongs to another lifecycle.
     *
     * @param process null for the root
     */
    public List<ProcessNode> ancestry(Lifecycle lifecycle, @Nullable String process) {
        return asOfReader.one(
                DiagramNavigation::began, () -> process == null ? List.of(root(lifecycle)) : find(lifecycle, process));
    }

    /** A link to each process of an ancestry. */
    public List<Crumb> crumbs(Lifecycle lifecycle, List<ProcessNode> ancestry) {
        List<Crumb> crumbs = new ArrayList<>(List.of(rootCrumb(lifecycle, ancestry.get(0))));
        for (int i = 1; i < ancestry.size(); i++) {
            crumbs.add(crumb(lifecycle, ancestry.get(i - 1), ancestry.get(i)));
        }
        return crumbs;
    }

    public Crumb crumb(Lifecycle lifecycle, ProcessNode caller, ProcessNode called) {
        String element = called.callElement();
        String name = element == null
                ? yearName(lifecycle, called)
                : numbered(
                        label(caller, element),
                        called,
                        caller.children().stream()
                                .filter(it -> element.equals(it.callElement()))
                                .toList());
        return new Crumb(name, lifecycle.base() + "/" + called.id());
    }

    /** An initiative's operating years, newest first, or else the earlier runs of the lifecycle. */
    public List<Crumb> others(Lifecycle lifecycle) {
        List<ProcessNode> roots = roots(lifecycle);
        return Stream.concat(
                        operatingYears(lifecycle).map(it -> crumb(lifecycle, root(lifecycle), it)),
                        roots.subList(0, roots.size() - 1).stream().map(it -> rootCrumb(lifecycle, it)))
                .toList();
    }

    public String modelName(ProcessNode node) {
        return label(node, node.definition());
    }

    private Crumb rootCrumb(Lifecycle lifecycle, ProcessNode root) {
        boolean latest = root.id().equals(root(lifecycle).id());
        return new Crumb(
                numbered(modelName(root), root, roots(lifecycle)),
                latest ? lifecycle.base() : lifecycle.base() + "/" + root.id());
    }

    private String numbered(String name, ProcessNode node, List<ProcessNode> runs) {
        int number = runs.stream().map(ProcessNode::id).toList().indexOf(node.id()) + 1;
        return runs.size() == 1 ? name : text("diagram.run", name, number, runs.size());
    }

    private String yearName(Lifecycle lifecycle, ProcessNode node) {
        return years(lifecycle).stream()
                .filter(it -> it.key().toString().equals(node.businessKey()))
                .findFirst()
                .map(it -> text("operation.year", String.valueOf(it.year())))
                .orElseGet(() -> modelName(node));
    }

    private List<ProcessNode> find(Lifecycle lifecycle, String process) {
        return roots(lifecycle).stream()
                .flatMap(it -> find(it, process).stream())
                .findFirst()
                .or(() -> operatingYears(lifecycle)
                        .flatMap(it -> find(it, process).stream())
                        .findFirst()
                        .map(below -> Stream.concat(Stream.of(root(lifecycle)), below.stream())
                                .toList()))
                .orElseThrow(DiagramNavigation::notFound);
    }

    private static Optional<List<ProcessNode>> find(ProcessNode node, String process) {
        return node.id().equals(process)
                ? Optional.of(List.of(node))
                : node.children().stream()
                        .flatMap(it -> find(it, process).stream())
                        .findFirst()
                        .map(below ->
                                Stream.concat(Stream.of(node), below.stream()).toList());
    }

    private Stream<ProcessNode> operatingYears(Lifecycle lifecycle) {
        return years(lifecycle).stream().flatMap(it -> tree(it.process(), it.key()).stream());
    }

    private record Years(UUID initiative) {}

    private List<InitiativeYears.YearProcess> years(Lifecycle lifecycle) {
        return lifecycle.process().equals(Lifecycle.OF_INITIATIVE)
                ? RequestCache.read(new Years(lifecycle.key()), () -> years.all(lifecycle.key()))
                : List.of();
    }

    private List<ProcessNode> tree(String process, UUID key) {
        return RequestCache.read(new Tree(process, key), () -> processes.tree(process, key.toString()));
    }

    /** Returns when the last process began: when it left its start event, which happens at once. */
    private static Instant began(List<ProcessNode> ancestry) {
        return ancestry.getLast().visits().values().stream()
                .map(it -> Objects.requireNonNullElse(it.firstLeft(), it.lastEntered()))
                .min(Comparator.naturalOrder())
                .orElseThrow(DiagramNavigation::notFound);
    }

    private String label(ProcessNode node, String element) {
        return models.labelIn(node.definitionId(), element, LocaleContextHolder.getLocale());
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }

    private static NotFound notFound() {
        return new NotFound("problem.diagram-not-found");
    }
}
