package org.hito.dashboard.help.web;

import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.hito.dashboard.help.Guide;
import org.hito.platform.web.SearchableMessageSource;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The guides and the glossary. They contain no stored data and are open to every account except those of firms. */
@Controller
class HelpPages {

    record Topic(String title, List<String> steps) {}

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
        List<Topic> topics = guide.topics().stream()
                .map(it -> "help." + guide.slug() + "." + it)
                .map(key -> new Topic(
                        text(key + ".title", locale),
                        text(key + ".steps", locale).lines().toList()))
                .toList();
        model.addAttribute("guide", guide);
        model.addAttribute("topics", topics);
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

    private String text(String key, Locale locale) {
        return texts.getMessage(key, null, locale);
    }
}
