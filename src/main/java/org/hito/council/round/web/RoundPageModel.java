package org.hito.council.round.web;

import java.util.List;
import org.hito.council.item.Item;
import org.hito.council.item.ItemSteps;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.SessionLookup;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/**
 * Fills the Spring MVC model of the template {@code council/round}, which shows a council vote while it is open and its
 * decision afterwards.
 */
@Component
public class RoundPageModel {

    private final RoundAccess access;
    private final RoundList list;
    private final RoundViews views;
    private final SessionLookup sessions;
    private final ItemTitles titles;
    private final ItemSteps steps;
    private final CurrentUser currentUser;

    RoundPageModel(
            RoundAccess access,
            RoundList list,
            RoundViews views,
            SessionLookup sessions,
            ItemTitles titles,
            ItemSteps steps,
            CurrentUser currentUser) {
        this.access = access;
        this.list = list;
        this.views = views;
        this.sessions = sessions;
        this.titles = titles;
        this.steps = steps;
        this.currentUser = currentUser;
    }

    /** Whether the reader sees ballots that are hidden from others until the vote closes. */
    boolean readsAhead(Round round) {
        return !round.ballotsAreShown() && access.audits(round);
    }

    /** @param needed whether the page may show a ballot that names steps */
    StepTitles stepTitles(Round round, boolean needed) {
        return new StepTitles(needed ? steps.done(round.item()) : List.of());
    }

    public RoundView fill(Round round, Model model) {
        RoundView view = views.of(round);
        model.addAttribute("live", false);
        model.addAttribute("round", view);
        model.addAttribute("ahead", readsAhead(round));
        model.addAttribute(
                "ownRequest",
                round.end().outcome() == null && round.end().status() != RoundStatus.WITHDRAWN
                        ? ownRequest(round.item())
                        : null);
        model.addAttribute("title", titles.say(view.item().title()));
        model.addAttribute("seesSession", view.session() != null && sessions.isSeen(view.session()));
        List<RoundView> others = views.of(list.of(round));
        model.addAttribute(
                "stepTitles",
                stepTitles(
                        round,
                        view.open() || view.namesSteps() || others.stream().anyMatch(RoundView::namesSteps)));
        model.addAttribute("phoneSteps", view.may("phone") ? steps.repeatable(round.item()) : List.of());
        model.addAttribute(
                "earlier",
                others.stream()
                        .filter(other -> other.openedAt().isBefore(view.openedAt()))
                        .toList());
        model.addAttribute(
                "later",
                others.stream()
                        .filter(other -> other.openedAt().isAfter(view.openedAt()))
                        .reduce((oldest, next) -> oldest)
                        .orElse(null));
        return view;
    }

    /** The page of the request that the matter is about, if the user made it. It is cancelled there, and cannot be recalled. */
    private @Nullable String ownRequest(Item item) {
        return item.aboutRequest() && item.submitter().equals(currentUser.person())
                ? item.papers().get(0).href().replaceFirst("/papers/.*", "")
                : null;
    }
}
