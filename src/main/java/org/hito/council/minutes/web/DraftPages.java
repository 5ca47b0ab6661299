package org.hito.council.minutes.web;

import java.util.Objects;
import java.util.UUID;
import org.hito.council.minutes.DraftDesk;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesReading;
import org.hito.council.minutes.MovePoint;
import org.hito.council.minutes.WordPointStart;
import org.hito.platform.Ids;
import org.hito.workflow.task.ActTold;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.Topic;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The draft of minutes point by point, and the form in which a point is worded. It works without script. */
@Controller
@RequestMapping("/minutes/{id}")
class DraftPages {

    private final MinutesList list;
    private final MinutesReading reading;
    private final DraftViews views;
    private final DraftDesk desk;
    private final WordPointStart word;
    private final MovePoint move;
    private final CommentActs comments;
    private final StartFormPage page;
    private final ActTold told;

    DraftPages(
            MinutesList list,
            MinutesReading reading,
            DraftViews views,
            DraftDesk desk,
            WordPointStart word,
            MovePoint move,
            CommentActs comments,
            StartFormPage page,
            ActTold told) {
        this.list = list;
        this.reading = reading;
        this.views = views;
        this.desk = desk;
        this.word = word;
        this.move = move;
        this.comments = comments;
        this.page = page;
        this.told = told;
    }

    @GetMapping("/draft")
    String draft(@PathVariable String id, Model model) {
        Minutes minutes = list.visible(Ids.of(id));
        reading.read(minutes.id());
        model.addAttribute("minutes", minutes);
        model.addAttribute("called", title(minutes));
        model.addAttribute("draft", views.of(minutes.id()));
        return "council/draft";
    }

    @GetMapping("/points/{number}")
    String word(@PathVariable String id, @PathVariable int number, Model model) {
        DraftPoint point = desk.point(Ids.of(id), number);
        model.addAttribute("before", "council/draft :: said");
        model.addAttribute("said", views.comments(point));
        return page.blank(around(point), word.begun(point), model);
    }

    /** Where somebody else has worded the point meanwhile, both wordings stand on the page, and the next try is about the new one. */
    @PostMapping("/points/{number}")
    String word(
            @PathVariable String id,
            @PathVariable int number,
            NativeWebRequest request,
            Model model,
            RedirectAttributes flash) {
        DraftPoint point = desk.point(Ids.of(id), number);
        model.addAttribute("before", "council/draft :: said");
        model.addAttribute("said", views.comments(point));
        UUID read = Topic.of(Objects.requireNonNullElse(request.getParameter("_topic"), ""))
                .chosen();
        String view = page.sent(around(point), word.handed(point), request, model, data -> {
            word.submitted(point, read, data);
            flash.addFlashAttribute("notice", "council.draft.worded");
            return "redirect:" + path(point) + "/draft#point-" + number;
        });
        if (model.getAttribute("refused") != null && point.wording() != null) {
            model.addAttribute("beside", "council/draft :: theirs");
            model.addAttribute("theirs", point.wording());
        }
        return view;
    }

    @PostMapping("/points/{number}/place")
    String place(@PathVariable String id, @PathVariable int number, @RequestParam int place, RedirectAttributes flash) {
        UUID minutes = Ids.of(id);
        return told.typed("/minutes/" + minutes + "/draft", flash, () -> {
            move.execute(minutes, number, place);
            return "council.draft.moved";
        });
    }

    @PostMapping("/sharing")
    String share(
            @PathVariable String id, @RequestParam(required = false) @Nullable String until, RedirectAttributes flash) {
        UUID minutes = Ids.of(id);
        return told.typed("/minutes/" + minutes + "/draft", flash, () -> {
            comments.share(minutes, new SentSharing(until, null));
            return "council.draft.shared";
        });
    }

    /** A comment that cannot be taken stands in its field again. */
    @PostMapping("/points/{number}/comments")
    String comment(
            @PathVariable String id,
            @PathVariable int number,
            @RequestParam(required = false) @Nullable String text,
            RedirectAttributes flash) {
        UUID minutes = Ids.of(id);
        String next = told.typed("/minutes/" + minutes + "/draft", flash, () -> {
            comments.comment(minutes, number, new SentComment(text, null));
            return "council.draft.commented";
        });
        if (flash.getFlashAttributes().containsKey("noticeTone")) {
            flash.addFlashAttribute("typedAt", number);
            flash.addFlashAttribute("typed", text);
        }
        return next + "#point-" + number;
    }

    private Around around(DraftPoint point) {
        String back = path(point) + "/draft";
        return new Around(
                "council.draft.word",
                null,
                "council.draft.word.do",
                desk.called(point, LocaleContextHolder.getLocale()),
                path(point) + "/points/" + point.number(),
                false,
                new Around.Crumb(back, title(list.visible(point.minutes()))),
                null);
    }

    private static String title(Minutes minutes) {
        return minutes.in(LocaleContextHolder.getLocale().getLanguage()).title();
    }

    private static String path(DraftPoint point) {
        return "/minutes/" + point.minutes();
    }
}
