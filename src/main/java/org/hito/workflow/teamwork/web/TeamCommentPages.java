package org.hito.workflow.teamwork.web;

import java.util.UUID;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.workflow.teamwork.TeamComment;
import org.hito.workflow.teamwork.TeamComments;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Lists the comments of an initiative. */
@Controller
class TeamCommentPages {

    private final TeamComments comments;
    private final InitiativeFrames frames;
    private final Lists lists;

    TeamCommentPages(TeamComments comments, InitiativeFrames frames, Lists lists) {
        this.comments = comments;
        this.frames = frames;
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
        list.text("comment", TeamComment::text).title().sql("text").searched().drawnBy("workflow/comments :: mentions");
        list.records("comment", initiative, TeamComment::id)
                .writable(comments.mayWrite(initiative))
                .selectable(it -> comments.mayAnnul(initiative, it.author()))
                .editable(it -> comments.isOwn(it) ? "/records/comment/" + it.id() + "/correct" : null)
                .empty("comment.none")
                .addTo(model);
        return "workflow/comments";
    }
}
