package org.hito.workflow.teamwork.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.form.FormInvalid;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.CurrentActor;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.ReadOnce;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.workflow.teamwork.AddComment;
import org.hito.workflow.teamwork.Colleagues;
import org.hito.workflow.teamwork.CommentSubject;
import org.hito.workflow.teamwork.TeamComment;
import org.hito.workflow.teamwork.TeamComments;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Shows comments. A rejected comment is shown again as it was typed. */
@Controller
class TeamCommentPages {

    private final TeamComments comments;
    private final Colleagues colleagues;
    private final InitiativeFrames frames;
    private final Commands commands;
    private final CurrentActor actor;
    private final Lists lists;

    TeamCommentPages(
            TeamComments comments,
            Colleagues colleagues,
            InitiativeFrames frames,
            Commands commands,
            CurrentActor actor,
            Lists lists) {
        this.comments = comments;
        this.colleagues = colleagues;
        this.frames = frames;
        this.commands = commands;
        this.actor = actor;
        this.lists = lists;
    }

    @GetMapping("/initiatives/{id}/comments")
    String ofInitiative(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        RecordList<TeamComment> list = lists.of("comments", comments.source(initiative));
        model.addAttribute("initiative", frames.of(initiative));
        list.time("date", TeamComment::at).sql("at").filter();
        list.text("person", TeamComment::authorName).sql("author_name").searched();
        list.text("title", TeamComment::subjectTitle)
                .heading("list.comments.subject")
                .sql("subject_title")
                .searched()
                .link(TeamComment::thread);
        list.text("comment", TeamComment::text).title().sql("text").searched().drawnBy("inbox/comments :: mentions");
        list.records("comment", initiative, TeamComment::id)
                .writable(comments.mayWrite(initiative))
                .selectable(it -> comments.mayAnnul(initiative, it.author()))
                .empty("comment.none")
                .addTo(model);
        return "inbox/comments";
    }

    @GetMapping("/comments/{kind}/{id}")
    String thread(
            @PathVariable String kind,
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        CommentSubject subject = comments.subject(kind, id);
        model.addAttribute("subject", subject);
        model.addAttribute("initiative", frames.of(subject.initiative()));
        model.addAttribute("comments", comments.about(subject, after, PageLimit.DEFAULT));
        model.addAttribute("mayComment", commands.permits(AddComment.class, subject));
        model.addAttribute("maxLength", AddComment.MAX_LENGTH);
        model.addAttribute(
                "colleagues",
                colleagues.of(subject.initiative()).stream()
                        .filter(it -> !it.id().equals(actor.person()))
                        .toList());
        return "inbox/thread";
    }

    @PostMapping("/comments/{kind}/{id}")
    String add(
            @PathVariable String kind,
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String text,
            @RequestParam(required = false) @Nullable List<String> mentions,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        var sent = new AddComment.TeamCommentInput(text, mentions);
        try {
            TeamComment comment = commands.run(
                    AddComment.class, Target.NONE.with("kind", kind).with("id", id), sent);
            return new Redirect(comment.thread(), Map.of())
                    .notice("comment.added", "good")
                    .send(flash);
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            model.addAttribute("errors", invalid.errors());
            model.addAttribute("sent", sent);
            return ReadOnce.during(() -> thread(kind, id, null, model));
        }
    }
}
