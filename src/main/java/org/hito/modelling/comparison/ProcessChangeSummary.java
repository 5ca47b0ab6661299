package org.hito.modelling.comparison;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.modelling.comparison.FileChanges.Change;
import org.hito.modelling.comparison.FileChanges.Detail;
import org.hito.modelling.comparison.FileChanges.Status;
import org.hito.modelling.comparison.ProcessOutline.Link;

/**
 * Summarises the differences between two versions of a BPMN process as steps that were added, removed, moved or
 * changed. A step's gateways, and sequence flows that were only rerouted for it, are reported as part of that step.
 */
final class ProcessChangeSummary {

    /** Moving a step changes its own arrow, and those of its old and new predecessors. */
    private static final int ARROWS_OF_A_MOVE = 3;

    private final ProcessOutline before;
    private final ProcessOutline after;
    private final List<Link> oldLinks;
    private final List<Link> newLinks;
    private final ComparisonTexts comparisonTexts;
    private final List<Change> changes;

    /** The nodes that were added, removed or moved. */
    private final Set<String> displaced = new HashSet<>();

    private final Set<String> moved = new HashSet<>();

    ProcessChangeSummary(
            ProcessOutline before, ProcessOutline after, List<Change> changes, ComparisonTexts comparisonTexts) {
        this.before = before;
        this.after = after;
        this.oldLinks = before.links();
        this.newLinks = after.links();
        this.changes = new ArrayList<>(changes);
        this.comparisonTexts = comparisonTexts;
        changes.stream().filter(it -> it.status() != Status.CHANGED).forEach(it -> displaced.add(it.element()));
        detectMoves();
    }

    List<Change> changes() {
        Set<String> rerouted = rerouted(displaced);
        List<Change> summary = new ArrayList<>();
        for (Change change : changes) {
            String id = change.element();
            if (owner(change).isPresent()) {
                continue;
            }
            List<Detail> details = new ArrayList<>(change.details());
            boolean showsPath = displaced.contains(id)
                    ? !rerouted.isEmpty() || from(newLinks, id).size() > 1
                    : rerouted.contains(id);
            if (!showsPath) {
                details.removeIf(it -> it.label().equals(comparisonTexts.label("next")));
            }
            if (displaced.contains(id) && change.status() != Status.REMOVED) {
                position(after, newLinks, id)
                        .ifPresent(place -> details.add(
                                0,
                                new Detail(
                                        comparisonTexts.label("position"),
                                        moved.contains(id)
                                                ? position(before, oldLinks, id).orElse(null)
                                                : null,
                                        place)));
                changes.stream()
                        .filter(it -> owner(it).equals(Optional.of(id)) && isWorthListing(it))
                        .forEach(it -> details.add(it.asDetail()));
            }
            if (change.status() != Status.CHANGED || !details.isEmpty()) {
                summary.add(change.with(details));
            }
        }
        return summary;
    }

    /** A step has moved if the rest of the process agrees better once the step and its gateways are ignored. */
    private void detectMoves() {
        List<OutlineElement> tasks = after.outline().parts().stream()
                .filter(it -> before.type(it.id()).equals("userTask")
                        && after.type(it.id()).equals("userTask"))
                .toList();
        while (true) {
            int limit = rerouted(displaced).size() - ARROWS_OF_A_MOVE;
            OutlineElement step = tasks.stream()
                    .filter(it -> limit >= 0 && rerouted(displacedWith(it.id())).size() <= limit)
                    .min(Comparator.comparingInt(
                            it -> rerouted(displacedWith(it.id())).size()))
                    .orElse(null);
            if (step == null) {
                return;
            }
            displaced.addAll(displacedWith(step.id()));
            moved.add(step.id());
            if (changes.stream().noneMatch(it -> it.element().equals(step.id()))) {
                changes.add(new Change(Status.CHANGED, step.id(), step.kind() + " " + step.name(), List.of()));
            }
        }
    }

    /** The displaced nodes, the step, and the accessories that it has in both versions. */
    private Set<String> displacedWith(String step) {
        Set<String> block = new HashSet<>(Set.of(step));
        int size;
        do {
            size = block.size();
            Set<String> attached = neighbours(oldLinks, block);
            attached.retainAll(neighbours(newLinks, block));
            attached.stream().filter(it -> isAccessory(after, newLinks, it)).forEach(block::add);
        } while (block.size() > size);
        block.addAll(displaced);
        return block;
    }

    private static Set<String> neighbours(List<Link> links, Set<String> nodes) {
        return links.stream()
                .filter(it -> nodes.contains(it.source()) || nodes.contains(it.target()))
                .flatMap(it -> Stream.of(it.source(), it.target()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** The nodes whose arrows lead somewhere else, even when the ignored nodes are passed through. */
    private Set<String> rerouted(Set<String> ignored) {
        return Stream.concat(oldLinks.stream(), newLinks.stream())
                .map(Link::source)
                .filter(it -> !ignored.contains(it))
                .filter(it -> !exits(oldLinks, it, ignored).equals(exits(newLinks, it, ignored)))
                .collect(Collectors.toSet());
    }

    /** The default flows of ignored gateways skip a step or send it back. The entry of that step lists them. */
    private static List<String> exits(List<Link> links, String node, Set<String> ignored) {
        List<String> exits = new ArrayList<>();
        for (Link link : from(links, node)) {
            Set<String> seen = new TreeSet<>();
            Deque<String> next = new ArrayDeque<>(List.of(link.target()));
            while (!next.isEmpty()) {
                String target = next.pop();
                if (seen.add(target) && ignored.contains(target)) {
                    from(links, target).stream().filter(it -> !it.otherwise()).forEach(it -> next.add(it.target()));
                }
            }
            seen.removeAll(ignored);
            exits.add(link.value() + " " + seen);
        }
        return exits;
    }

    /** The added, removed or moved step whose entry covers this change. */
    private Optional<String> owner(Change change) {
        boolean removed = change.status() == Status.REMOVED;
        ProcessOutline process = removed ? before : after;
        List<Link> links = removed ? oldLinks : newLinks;
        String node = change.element();
        for (Set<String> seen = new HashSet<>(); displaced.contains(node) && seen.add(node); ) {
            if (!isAccessory(process, links, node)) {
                return Optional.of(node).filter(it -> !it.equals(change.element()));
            }
            node = (skips(process, links, node)
                            ? from(links, node).stream()
                                    .filter(it -> !it.otherwise())
                                    .map(Link::target)
                            : into(links, node).stream().map(Link::source))
                    .findFirst()
                    .orElse("");
        }
        return Optional.empty();
    }

    /** A gateway, an end, the reminder of a timer, or the task by which a review's findings are corrected. */
    private static boolean isAccessory(ProcessOutline process, List<Link> links, String node) {
        String type = process.type(node);
        List<Link> entries = into(links, node);
        if (type.endsWith("Gateway") || type.equals("endEvent") || entries.size() != 1) {
            return type.endsWith("Gateway") || type.equals("endEvent");
        }
        Link entry = entries.get(0);
        return type.equals("serviceTask")
                ? process.type(entry.source()).equals("boundaryEvent")
                : entry.otherwise()
                        && from(links, node).stream()
                                .anyMatch(it -> into(links, it.target()).size() > 1);
    }

    /** Whether the gateway's default flow goes straight to another gateway, past an optional step. */
    private static boolean skips(ProcessOutline process, List<Link> links, String gateway) {
        return from(links, gateway).stream()
                .anyMatch(it -> it.otherwise() && process.type(it.target()).endsWith("Gateway"));
    }

    /** A gateway that only joins paths says nothing, and the path to an end already names it. */
    private boolean isWorthListing(Change accessory) {
        String type = after.type(accessory.element());
        return accessory.status() != Status.REMOVED
                && (type.endsWith("Gateway")
                        ? from(newLinks, accessory.element()).size() > 1
                        : !type.equals("endEvent"));
    }

    private Optional<String> position(ProcessOutline process, List<Link> links, String step) {
        String node = step;
        boolean joined = false;
        for (Set<String> seen = new HashSet<>();
                seen.add(node) && !into(links, node).isEmpty(); ) {
            node = into(links, node).stream()
                    .map(Link::source)
                    .min(Comparator.comparing(
                            it -> !process.type(it).endsWith("Gateway") && isAccessory(process, links, it)))
                    .orElseThrow();
            if (!process.type(node).endsWith("Gateway")) {
                return Optional.of(comparisonTexts.text(
                        joined ? "position.after-join" : "position.after", process.reference(node)));
            }
            joined |= into(links, node).size() > 1;
        }
        return Optional.empty();
    }

    private static List<Link> from(List<Link> links, String node) {
        return links.stream().filter(it -> it.source().equals(node)).toList();
    }

    /** Default flows come last. */
    private static List<Link> into(List<Link> links, String node) {
        return links.stream()
                .filter(it -> it.target().equals(node))
                .sorted(Comparator.comparing(Link::otherwise))
                .toList();
    }
}
