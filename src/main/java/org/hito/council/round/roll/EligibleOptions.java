package org.hito.council.round.roll;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.council.item.Item;
import org.hito.council.rule.Choice;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Compares the options of an election with today's seats and projects. */
@Component
public class EligibleOptions {

    private final ChairCandidates chairs;
    private final ProjectCandidates projects;

    EligibleOptions(ChairCandidates chairs, ProjectCandidates projects) {
        this.chairs = chairs;
        this.projects = projects;
    }

    /** The numbers of the options that can no longer be chosen. */
    public List<Integer> ineligible(Item item) {
        Choice choice = item.choice();
        if (choice == null || choice.sum() == null) {
            return chairs.ineligible(item);
        }
        Map<@Nullable UUID, Choice.Option> today = byProject(item.body());
        return IntStream.rangeClosed(1, choice.options().size())
                .filter(it -> !today.containsKey(choice.option(it).project()))
                .boxed()
                .toList();
    }

    /** The same choice for another vote, with what its projects lack today. */
    public @Nullable Choice updated(UUID body, @Nullable Choice choice) {
        if (choice == null || choice.sum() == null) {
            return choice;
        }
        Map<@Nullable UUID, Choice.Option> today = byProject(body);
        return Choice.priorities(
                choice.options().stream()
                        .map(it -> today.getOrDefault(it.project(), it))
                        .toList(),
                choice.sum(),
                choice.tie());
    }

    private Map<@Nullable UUID, Choice.Option> byProject(UUID body) {
        Map<@Nullable UUID, Choice.Option> options = new HashMap<>();
        projects.eligible(body).forEach(it -> options.put(it.project(), it));
        return options;
    }
}
