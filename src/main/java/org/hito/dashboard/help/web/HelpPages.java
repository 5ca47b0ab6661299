package org.hito.dashboard.help.web;

import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.hito.dashboard.help.Guide;
import org.hito.initiative.Phase;
import org.hito.platform.i18n.SearchableMessageSource;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The guides and the glossary. They contain no stored data and are open to every account except those of firms. */
@Controller
class HelpPages {

    /** @param council what the council looks for in a phase */
    record Topic(
            String id,
            String title,
            List<String> paragraphs,
            List<String> steps,
            List<String> council,
            List<String> example) {}

    record Term(String name, String meaning) {}

    private final SearchableMessageSource texts;

    HelpPages(SearchableMessageSource texts) {
        this.texts = texts;
    }

    @GetMapping("/help")
    String help(@RequestParam(required = false) @Nullable Guide guide, Locale locale, Model model) {
        if (guide == null) {
            model.addAttribute("guides", Guide.values());
            return "dashboard/help/index";
        }
        List<Topic> topics =
                guide.topics().stream().map(it -> topic(guide, it, locale)).toList();
        model.addAttribute("guide", guide);
        model.addAttribute("topics", topics);
        model.addAttribute("phases", Phase.values());
        return "dashboard/help/guide";
    }

    @GetMapping("/help/glossary")
    String glossary(Locale locale, Model model) {
        List<Term> terms = texts.keySuffixes("help.term.").stream()
                .map(it -> new Term(text("help.term." + it, locale), text("help.meaning." + it, locale)))
                .sorted(Comparator.comparing(Term::name, Collator.getInstance(locale)))
                .toList();
        model.addAttribute("terms", terms);
        return "dashboard/help/glossary";
    }

    private Topic topic(Guide guide, String id, Locale locale) {
        String key = "help." + guide.slug() + "." + id;
        return new Topic(
                id,
                text(key + ".title", locale),
                lines(key + ".text", locale),
                lines(key + ".steps", locale),
                lines(key + ".council", locale),
                lines(key + ".example", locale));
    }

    private List<String> lines(String key, Locale locale) {
        return Objects.requireNonNullElse(texts.getMessage(key, null, "", locale), "")
                .lines()
                .toList();
    }

    private String text(String key, Locale locale) {
        return texts.getMessage(key, null, locale);
    }
}
