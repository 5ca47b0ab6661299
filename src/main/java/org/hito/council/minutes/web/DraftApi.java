package org.hito.council.minutes.web;

import java.util.UUID;
import org.hito.council.minutes.DraftDesk;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.MovePoint;
import org.hito.council.minutes.WordPointStart;
import org.hito.platform.BadInput;
import org.hito.platform.Ids;
import org.hito.workflow.task.FormSubmission;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The draft of minutes by API: its points, their words and their order. */
@RestController
@RequestMapping("/api/minutes/{id}")
class DraftApi {

    private final DraftViews views;
    private final DraftDesk desk;
    private final WordPointStart word;
    private final MovePoint move;
    private final CommentActs comments;
    private final FormSubmission submission;

    DraftApi(
            DraftViews views,
            DraftDesk desk,
            WordPointStart word,
            MovePoint move,
            CommentActs comments,
            FormSubmission submission) {
        this.views = views;
        this.desk = desk;
        this.word = word;
        this.move = move;
        this.comments = comments;
        this.submission = submission;
    }

    /** Empty where minutes were drafted without words of their own. */
    @GetMapping("/draft")
    DraftView draft(@PathVariable String id) {
        return views.of(Ids.of(id));
    }

    /**
     * Words a point, by chair or secretary, with the form {@code word-point}.
     *
     * @param over id of the wording that was read before, where there is one: nobody writes over what came in since
     */
    @PostMapping("/points/{number}")
    DraftView word(
            @PathVariable String id,
            @PathVariable int number,
            @RequestParam(required = false) @Nullable String over,
            @RequestBody SentForm sent) {
        UUID minutes = Ids.of(id);
        DraftPoint point = desk.point(minutes, number);
        word.submitted(point, over == null ? null : Ids.find(over).orElse(null), submission.data(sent, word.formId()));
        return views.of(minutes);
    }

    /** Asks members for comments, by chair or secretary; until that day is over nobody approves. */
    @PostMapping("/sharing")
    DraftView share(@PathVariable String id, @RequestBody(required = false) @Nullable SentSharing sent) {
        UUID minutes = Ids.of(id);
        comments.share(minutes, sent == null ? new SentSharing(null, null) : sent);
        return views.of(minutes);
    }

    /** By those who were at the session or hold a seat, while comments are asked for. */
    @PostMapping("/points/{number}/comments")
    DraftView comment(
            @PathVariable String id,
            @PathVariable int number,
            @RequestBody(required = false) @Nullable SentComment sent) {
        UUID minutes = Ids.of(id);
        comments.comment(minutes, number, sent == null ? new SentComment(null, null) : sent);
        return views.of(minutes);
    }

    /** Tells a point at another place of the minutes, by chair or secretary; it keeps its number. */
    @PostMapping("/points/{number}/place")
    DraftView place(@PathVariable String id, @PathVariable int number, @RequestBody SentPlace sent) {
        UUID minutes = Ids.of(id);
        submission.act("move-point", sent.others()).refuseIfInvalid();
        if (sent.place() == null) {
            throw new BadInput("problem.point-without-place");
        }
        move.execute(minutes, number, sent.place());
        return views.of(minutes);
    }
}
