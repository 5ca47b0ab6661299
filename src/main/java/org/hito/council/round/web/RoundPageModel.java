package org.hito.council.round.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.council.item.Item;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundPageSection;
import org.hito.council.round.RoundPageSection.ShownRound;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.SessionLookup;
import org.hito.platform.AsOfTime;
import org.hito.platform.CurrentUser;
import org.hito.workflow.engine.StuckJobs;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/**
 * Fills the Spring MVC model of the template {@code council/round}, which shows a council vote while it is open and its
 * decision afterwards.
 */
@Component
public class RoundPageModel {

    private static final String PROCESS = "council-approval";

    private final RoundAccess access;
    private final RoundList list;
    private final RoundViews views;
    private final SessionLookup sessions;
    private final ItemTitles titles;
    private final MatterHandlers matters;
    private final CurrentUser currentUser;
    private final RoundLinksLoader links;
    private final StuckJobs stuckJobs;
    private final List<RoundPageSection> sections;

    RoundPageModel(
            RoundAccess access,
            RoundList list,
            RoundViews views,
            SessionLookup sessions,
            ItemTitles titles,
            MatterHandlers matters,
            CurrentUser currentUser,
            RoundLinksLoader links,
            StuckJobs stuckJobs,
            List<RoundPageSection> sections) {
        this.access = access;
        this.list = list;
        this.views = views;
        this.sessions = sessions;
        this.titles = titles;
        this.matters = matters;
        this.currentUser = currentUser;
        this.links = links;
        this.stuckJobs = stuckJobs;
        this.sections = sections;
    }

    /** Whether the reader sees ballots that are hidden from others until the matter is decided. */
    private boolean readsAhead(Round round) {
        return !round.secrecy().ballotsAreShown() && access.audits(round);
    }

    /** @param needed whether the page may show a ballot that names steps */
    private StepTitles stepTitles(Round round, boolean needed) {
        return new StepTitles(needed ? matters.of(round.item()).steps(round.item()) : List.of());
    }

    /** Fills only what the fragment {@code count} shows. */
    void fillCount(Round round, Model model) {
        RoundView view = views.of(round);
        model.addAttribute("round", view);
        model.addAttribute("stepTitles", stepTitles(round, view.namesSteps()));
        model.addAttribute("ahead", readsAhead(round));
        model.addAttribute("live", true);
        sections.forEach(it -> it.addToCount(model, view.id()));
    }

    /** For the decision register, which adds the attribute {@code decided} itself. */
    public void fillFromRegister(Round round, Model model) {
        fill(round, true, model);
    }

    RoundView fill(Round round, Model model) {
        return fill(round, false, model);
    }

    private RoundView fill(Round round, boolean fromRegister, Model model) {
        RoundView view = views.of(round);
        model.addAttribute("live", false);
        model.addAttribute("undisclosed", !round.open() && !round.secrecy().ballotsAreShown());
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
        model.addAttribute(
                "phoneSteps", view.may("phone") ? matters.of(round.item()).repeatableSteps(round.item()) : List.of());
        List<RoundView> earlier = others.stream()
                .filter(other -> other.openedAt().isBefore(view.openedAt()))
                .toList();
        Optional<RoundView> later = others.stream()
                .filter(other -> other.openedAt().isAfter(view.openedAt()))
                .findFirst();
        model.addAttribute("earlier", earlier);
        model.addAttribute("later", later.orElse(null));
        model.addAttribute(
                "links",
                links.of(view, Stream.concat(earlier.stream(), later.stream()).toList()));
        model.addAttribute("stuck", stuckJobs.blocks(PROCESS, view.item().id()));
        addSections(view, later.isPresent(), fromRegister, model);
        return view;
    }

    private void addSections(RoundView view, boolean hasLaterRound, boolean fromRegister, Model model) {
        ShownRound shown = new ShownRound(
                view.id(),
                view.item().id(),
                view.outcome() != null,
                view.inSession(),
                view.outcome() == null && !hasLaterRound && AsOfTime.read() == null,
                !view.papersClosed(),
                fromRegister);
        for (RoundPageSection section : sections) {
            section.addTo(model, shown);
            section.addToCount(model, view.id());
        }
    }

    /** The page of the request that the matter is about, if the user made it. It is cancelled there, and cannot be recalled. */
    private @Nullable String ownRequest(Item item) {
        return item.aboutRequest() && item.submitter().equals(currentUser.person())
                ? item.papers().get(0).href().replaceFirst("/papers/.*", "")
                : null;
    }
}
