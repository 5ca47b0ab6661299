package org.hito.briefing.pack;

import java.util.Locale;
import java.util.Map;
import org.hito.council.session.Session;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.springframework.context.ApplicationContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.thymeleaf.spring6.expression.ThymeleafEvaluationContext;

/**
 * Renders the pages that exist only in a meeting pack (the PDF for a council session). Each kind is a fragment of
 * {@code briefing/pack-pages}.
 */
@Component
class PackPrinter {

    private final PdfPrinter printer;
    private final CommunityProfile community;
    private final PublicUrl publicUrl;
    private final ApplicationContext context;

    PackPrinter(PdfPrinter printer, CommunityProfile community, PublicUrl publicUrl, ApplicationContext context) {
        this.context = context;
        this.printer = printer;
        this.community = community;
        this.publicUrl = publicUrl;
    }

    /** Dated by the invitation, so that the printer's cache serves all members who get the same page. */
    byte[] print(Session session, String fragment, String title, Object view) {
        Locale language = LocaleContextHolder.getLocale();
        Map<String, Object> values = Map.of(
                "language",
                language.getLanguage(),
                "fragment",
                fragment,
                "title",
                title,
                "shown",
                view,
                "base",
                publicUrl.forResponse(""),
                "community",
                community.place(),
                // The fragments shared with web pages call beans such as @moments.
                ThymeleafEvaluationContext.THYMELEAF_EVALUATION_CONTEXT_CONTEXT_VARIABLE_NAME,
                new ThymeleafEvaluationContext(context, null));
        return printer.print(new PdfSheet("briefing/pack-paper", values, language, session.id(), session.convenedAt()));
    }
}
