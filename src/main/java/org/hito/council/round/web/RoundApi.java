package org.hito.council.round.web;

import java.util.List;
import org.hito.council.item.Paper;
import org.hito.council.round.ResumeRound;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.command.SentAct;
import org.hito.command.SentForm;
import org.hito.command.SentGrounds;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Rounds by API: everything that the page does. */
@RestController
@RequestMapping("/api/rounds")
class RoundApi {

    private final RoundAccess access;
    private final RoundList list;
    private final RoundViews views;
    private final BallotBox ballots;
    private final RoundActs acts;
    private final ResumeRound resume;

    RoundApi(
            RoundAccess access,
            RoundList list,
            RoundViews views,
            BallotBox ballots,
            RoundActs acts,
            ResumeRound resume) {
        this.access = access;
        this.list = list;
        this.views = views;
        this.ballots = ballots;
        this.acts = acts;
        this.resume = resume;
    }

    @GetMapping
    PageOf<RoundView> list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String body,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        return Ids.filter(initiative)
                .flatMap(of -> Ids.filter(body)
                        .map(in -> list.page(new RoundList.Filter(of.id(), in.id(), null), after, rows)))
                .map(page -> page.with(views::of))
                .orElse(PageOf.empty());
    }

    @GetMapping("/{id}")
    RoundView round(@PathVariable String id) {
        return views.of(access.visible(Ids.of(id)));
    }

    /** What the members read before they vote; 403 to a recused one. */
    @GetMapping("/{id}/papers")
    List<Paper> papers(@PathVariable String id) {
        Round round = access.visible(Ids.of(id));
        access.papersMustBeOpen(round.item().id());
        return round.item().papers();
    }

    /** By the form of the task that asks for it: {@code vote-on-milestone}, or {@code choose-among} where something is chosen. */
    @PutMapping("/{id}/ballot")
    RoundView ballot(@PathVariable String id, @RequestBody SentForm sent) {
        ballots.put(access.visible(Ids.of(id)), sent);
        return round(id);
    }

    @PostMapping("/{id}/adjourn")
    RoundView adjourn(@PathVariable String id, @RequestBody(required = false) @Nullable SentAct sent) {
        acts.adjourn(access.visible(Ids.of(id)), sent == null ? SentAct.of(null, null) : sent);
        return round(id);
    }

    @PostMapping("/{id}/close")
    RoundView close(@PathVariable String id, @RequestBody(required = false) @Nullable SentGrounds sent) {
        acts.close(access.visible(Ids.of(id)), of(sent));
        return round(id);
    }

    /** Puts a closed decision to the vote again by a new item that supersedes it; answers with its round. */
    @PostMapping("/{id}/reopen")
    @ResponseStatus(HttpStatus.CREATED)
    RoundView reopen(@PathVariable String id, @RequestBody(required = false) @Nullable SentGrounds sent) {
        return views.of(acts.reopen(access.visible(Ids.of(id)), of(sent)));
    }

    @PostMapping("/{id}/resume")
    RoundView resume(@PathVariable String id) {
        resume.execute(Ids.of(id));
        return round(id);
    }

    private static SentGrounds of(@Nullable SentGrounds sent) {
        return sent == null ? SentGrounds.of(null) : sent;
    }
}
