package org.hito.identity.community.web;

import java.io.IOException;
import java.text.NumberFormat;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.EditField;
import org.hito.command.NotACommand;
import org.hito.identity.community.CommunitySetting;
import org.hito.identity.community.CommunitySetting.SettingChoice;
import org.hito.identity.community.CommunitySettingEditor;
import org.hito.identity.community.CommunitySettingQueries;
import org.hito.identity.community.InvalidSettings;
import org.hito.identity.community.Logos;
import org.hito.platform.community.Colour;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The community settings page: each setting with its explanation, and the history of changes. */
@Controller
@RequestMapping("/community")
class CommunityPages {

    private static final String PAGE = "redirect:/community";
    private static final String NOTICE = "notice";
    private static final String CHANGED = "community.changed";
    private static final int SHOWN_LINES = 5;

    private final CommunitySettingQueries communitySettingQueries;
    private final CommunitySettingEditor settingEditor;
    private final Logos logos;
    private final MessageSource texts;
    private final SettingsForm form;

    CommunityPages(
            CommunitySettingQueries communitySettingQueries,
            CommunitySettingEditor settingEditor,
            Logos logos,
            MessageSource texts,
            SettingsForm form) {
        this.communitySettingQueries = communitySettingQueries;
        this.settingEditor = settingEditor;
        this.logos = logos;
        this.texts = texts;
        this.form = form;
    }

    /** Formats setting values for display. */
    public final class SettingFormatter {

        private final Locale language;
        private final Map<String, List<SettingChoice>> choices;

        private SettingFormatter(Locale language, List<CommunitySettingQueries.SettingView> settled) {
            this.language = language;
            this.choices = settled.stream()
                    .collect(Collectors.toMap(
                            CommunitySettingQueries.SettingView::name, CommunitySettingQueries.SettingView::choices));
        }

        /** Describes a change, e.g. "Compuertas entre dos: de «No» a «Sí»". For an image, it says only that it changed. */
        public String change(CommunitySettingQueries.SettingChange change) {
            String setting = change.setting();
            String title = String.valueOf(texts.getMessage("CommunitySetting." + setting, null, setting, language));
            if (setting.equals(CommunityProfile.LOGO)) {
                return text(
                        change.after().isEmpty() ? "community.logo.gone" : "community.logo.changed", language, title);
            }
            return text(
                    "community.change",
                    language,
                    title,
                    shortened(of(setting, change.before())),
                    shortened(of(setting, change.after())));
        }

        private String shortened(String value) {
            List<String> lines = value.lines().toList();
            String first = lines.stream().limit(SHOWN_LINES).collect(Collectors.joining(", "));
            return lines.size() > SHOWN_LINES
                    ? text("community.and-more", language, first, lines.size() - SHOWN_LINES)
                    : first;
        }

        /** The label of the chosen option, or the typed text. */
        public String of(String setting, String value) {
            return Stream.concat(
                            choices.getOrDefault(setting, List.of()).stream(),
                            communitySettingQueries.formerChoices(setting).stream())
                    .filter(it -> it.value().equals(value))
                    .findFirst()
                    .map(this::of)
                    .orElseGet(() -> of(value));
        }

        public String of(SettingChoice choice) {
            return choice.name() == null ? of(choice.value()) : choice.name();
        }

        /**
         * Returns the value's label, or the typed text if it has none. An empty value gets a placeholder, and a number gets
         * thousands separators.
         */
        public String of(String value) {
            if (value.matches("\\d{1,18}")) {
                return NumberFormat.getIntegerInstance(language).format(Long.parseLong(value));
            }
            return value.isEmpty()
                    ? text("community.nothing", language)
                    : String.valueOf(texts.getMessage("SettingValue." + value, null, value, language));
        }

        /** Parses a colour, for its preview on light and dark pages. */
        public @Nullable Colour colour(String value) {
            return Colour.read(value).orElse(null);
        }
    }

    @GetMapping
    ModelAndView show(Locale language) {
        return page(language, Map.of(), Map.of());
    }

    /** @param typed the rejected input, which is shown again */
    private ModelAndView page(Locale language, Map<String, String> typed, Map<String, String> wrong) {
        List<CommunitySettingQueries.SettingView> settled = communitySettingQueries.currentSettings();
        Map<CommunitySetting.Part, List<CommunitySettingQueries.SettingView>> parts = settled.stream()
                .sorted(Comparator.comparing(CommunitySettingQueries.SettingView::part))
                .collect(Collectors.groupingBy(
                        CommunitySettingQueries.SettingView::part, LinkedHashMap::new, Collectors.toList()));
        return new ModelAndView("identity/community")
                .addObject("parts", parts)
                .addObject("typed", typed)
                .addObject("saved", fields(language, settled))
                .addObject("wrong", wrong)
                .addObject("changes", communitySettingQueries.changes())
                .addObject("mayChange", settingEditor.permission().isGranted())
                .addObject("words", new SettingFormatter(language, settled));
    }

    /** Saves all settings, whichever button was pressed, so that no input is lost. */
    @PostMapping
    @NotACommand(value = NotACommand.Reason.UPLOAD, api = "PUT /api/community/{setting}")
    ModelAndView decide(
            @RequestParam Map<String, String> sent,
            @RequestParam(required = false) @Nullable MultipartFile picture,
            Locale language,
            RedirectAttributes flash)
            throws IOException {
        Map<String, String> values = SettingsForm.changed(sent);
        String grounds = sent.getOrDefault("grounds", "");
        Map<String, BadInput> refusedPicture = new HashMap<>();
        if (picture != null && !picture.isEmpty()) {
            try {
                values.put(CommunityProfile.LOGO, logos.store(picture.getBytes()));
            } catch (BadInput refused) {
                refusedPicture.put(CommunityProfile.LOGO, refused);
            }
        } else if (sent.containsKey("without")) {
            values.put(CommunityProfile.LOGO, "");
        }
        try {
            form.save(
                    values, refusedPicture, grounds, () -> fields(language, communitySettingQueries.currentSettings()));
        } catch (InvalidSettings refused) {
            Map<String, String> wrong = refused.errorsBySetting().entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, it -> errorText(it.getValue(), language)));
            ModelAndView page = page(language, values, wrong).addObject("grounds", grounds);
            page.setStatus(HttpStatus.UNPROCESSABLE_CONTENT);
            return page;
        }
        flash.addFlashAttribute(NOTICE, CHANGED);
        return new ModelAndView(PAGE);
    }

    private List<EditField> fields(Locale language, List<CommunitySettingQueries.SettingView> settled) {
        SettingFormatter settingFormatter = new SettingFormatter(language, settled);
        return settled.stream()
                .map(it -> new EditField(
                        it.name(),
                        "CommunitySetting." + it.name(),
                        it.kind() == CommunitySetting.Kind.NUMBER ? settingFormatter.of(it.value()) : it.value(),
                        value -> it.kind() == CommunitySetting.Kind.PICTURE
                                ? "conflict.image"
                                : settingFormatter.of(it.name(), value)))
                .toList();
    }

    @PostMapping("/logo")
    @NotACommand(NotACommand.Reason.UPLOAD)
    ModelAndView logo(@RequestParam MultipartFile file, Locale language, RedirectAttributes flash) throws IOException {
        try {
            logos.choose(file.getBytes());
        } catch (BadInput refused) {
            ModelAndView page = page(language, Map.of(), Map.of("LOGO", errorText(refused, language)));
            page.setStatus(HttpStatus.UNPROCESSABLE_CONTENT);
            return page;
        }
        flash.addFlashAttribute(NOTICE, CHANGED);
        return new ModelAndView(PAGE);
    }

    /** Redirects to the settings page if the user reloads the upload's response or switches its language. */
    @GetMapping("/logo")
    String back() {
        return PAGE;
    }

    private String errorText(BadInput refused, Locale language) {
        return text(refused.messageKey(), language, refused.args());
    }

    private String text(String key, Locale language, Object... args) {
        return Objects.requireNonNull(texts.getMessage(key, args, language));
    }
}
