package org.hito.council.round.roll;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.rule.Choice;
import org.hito.council.rule.Priorities;

/** What a vote on priorities needs from the projects. */
public interface ProjectCandidates {

    /** The shared projects of the body's initiatives that still lack money, with today's amounts, whoever may read them. */
    List<Choice.Option> eligible(UUID body);

    /** Those of the eligible projects whose summary the current user may read. */
    List<Choice.Option> offered(UUID body);

    /** Tells a project's team its own result, and nothing about the other projects. */
    void ranked(Item item, UUID project, Priorities.Rank rank);
}
