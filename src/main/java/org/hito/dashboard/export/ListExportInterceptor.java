package org.hito.dashboard.export;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import org.hito.audit.record.KnownDifferences;
import org.hito.platform.RequestPaths;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.Csv;
import org.hito.platform.download.ListExport;
import org.hito.platform.download.XlsxSheet;
import org.hito.platform.layout.PageLayout;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Turns a page into an Excel download: if the URL has {@code ?export=xlsx}, it sends the page's {@link ListExport lists} as
 * a workbook instead of the HTML.
 */
@Component
class ListExportInterceptor implements HandlerInterceptor, WebMvcConfigurer {

    private final KnownDifferences differences;
    private final CommunityCalendar calendar;
    private final MessageSource texts;

    ListExportInterceptor(@Lazy KnownDifferences differences, @Lazy CommunityCalendar calendar, MessageSource texts) {
        this.differences = differences;
        this.calendar = calendar;
        this.texts = texts;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public void postHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable ModelAndView view)
            throws IOException {
        if (view == null || !ListExport.isRequested(request)) {
            return;
        }
        List<ListExport<?>> lists = ListExport.offeredIn(view.getModel());
        if (lists.isEmpty()) {
            return;
        }
        if (request.getAttribute(PageLayout.NOT_SHOWN) != null) {
            throw new BadInput("problem.past-of-list");
        }
        xlsx(lists, RequestPaths.of(request), response);
        view.clear();
    }

    /** @param page the page that shows the same records; its integrity warning goes into the file */
    void xlsx(List<ListExport<?>> lists, String page, HttpServletResponse response) throws IOException {
        // built before anything is sent, so that a failure gives an error page and not half a file
        byte[] file =
                new ListWorkbook(texts, LocaleContextHolder.getLocale(), calendar.zone()).write(lists, warning(page));
        attach(lists.get(0), "xlsx", response);
        response.setContentType(XlsxSheet.CONTENT_TYPE);
        response.getOutputStream().write(file);
    }

    /** For a list of texts, numbers and dates. */
    void csv(ListExport<?> list, String page, HttpServletResponse response) throws IOException {
        String warning = warning(page);
        attach(list, "csv", response);
        response.setContentType("text/csv;charset=UTF-8");
        PrintWriter out = response.getWriter();
        out.write('\ufeff');
        out.write(Csv.downloadLine(list.headings().stream().map(this::text).toArray()));
        list.cells().forEach(row -> out.write(Csv.downloadLine(row.toArray())));
        if (warning != null) {
            out.write(Csv.downloadLine() + Csv.downloadLine(warning));
        }
    }

    private @Nullable String warning(String page) {
        return differences.on(page).isEmpty() ? null : differences.warning();
    }

    private void attach(ListExport<?> list, String format, HttpServletResponse response) {
        String name = NameNormaliser.of(text(list.title())).replace(' ', '-');
        response.setHeader("Content-Disposition", "attachment; filename=\"" + name + "." + format + "\"");
    }

    private String text(MessageSourceResolvable message) {
        return texts.getMessage(message, LocaleContextHolder.getLocale());
    }
}
