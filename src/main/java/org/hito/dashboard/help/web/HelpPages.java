package org.hito.dashboard.help.web;

import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.hito.dashboard.help.Guide;
import org.hito.dashboard.help.HelpTopic;
import org.hito.dashboard.help.HelpTopics;
import org.hito.platform.i18n.SearchableMessageSource;
import org.hito.platform.layout.LayoutUserProvider;
import org.hito.platform.layout.PageLayout;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The guides and the glossary. They contain no stored data and are open to every account except those of firms. */
@Controller
class HelpPages {

    record Term(String name, String meaning) {}

    private final HelpTopics topics;
    private final PageLayout layout;
    private final SearchableMessageSource texts;

    HelpPages(HelpTopics topics, PageLayout layout, SearchableMessageSource texts) {
        this.topics = topics;
        this.layout = layout;
        this.texts = texts;
    }

    /** A link to a topic that no longer exists opens its guide. */
    @GetMapping("/help")
    String help(
            @RequestParam(required = false) @Nullable Guide guide,
            @RequestParam(defaultValue = "") String topic,
            Locale locale,
            Model model) {
        if (guide == null) {
            return index(model);
        }
        List<HelpTopic> all = topics.of(guide, locale);
        int position = guide.topics().indexOf(topic);
        model.addAttribute("guide", guide);
        if (position < 0) {
            model.addAttribute("topics", all);
            return "dashboard/help/guide";
        }
        model.addAttribute("topic", all.get(position));
        model.addAttribute("previous", position > 0 ? all.get(position - 1) : null);
        model.addAttribute("next", position + 1 < all.size() ? all.get(position + 1) : null);
        return "dashboard/help/topic";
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

    private String index(Model model) {
        LayoutUserProvider.Person reader = layout.getPerson();
        List<String> roles = reader == null ? List.of() : reader.roles();
        model.addAttribute("roles", roles);
        model.addAttribute(
                "guides",
                Stream.of(Guide.values())
                        .sorted(Comparator.comparing(it -> !it.isFor(roles)))
                        .toList());
        return "dashboard/help/index";
    }

    private String text(String key, Locale locale) {
        return texts.getMessage(key, null, locale);
    }
}
