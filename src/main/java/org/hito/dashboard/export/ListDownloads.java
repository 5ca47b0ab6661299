package org.hito.dashboard.export;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.hito.audit.record.KnownDifferences;
import org.hito.dashboard.ReadingTrail;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.PlainName;
import org.hito.platform.web.Frame;
import org.hito.platform.web.ListExport;
import org.hito.platform.web.Paths;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Answers {@code ?export=xlsx} with the {@link ListExport lists} of a page instead of its view, and logs the export. */
@Component
class ListDownloads implements HandlerInterceptor, WebMvcConfigurer {

    private final ReadingTrail reading;
    private final KnownDifferences differences;
    private final CommunityCalendar calendar;
    private final MessageSource texts;

    ListDownloads(
            @Lazy ReadingTrail reading,
            @Lazy KnownDifferences differences,
            @Lazy CommunityCalendar calendar,
            MessageSource texts) {
        this.reading = reading;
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
        if (request.getAttribute(Frame.NOT_SHOWN) != null) {
            throw new BadInput("problem.past-of-list");
        }
        String path = Paths.asked(request);
        Locale locale = LocaleContextHolder.getLocale();
        String warning = differences.on(path).isEmpty() ? null : differences.warning();
        // built before anything is sent, so that a failure gives an error page and not half a file
        byte[] file = new ListWorkbook(texts, locale, calendar.zone()).write(lists, warning);
        reading.exported(path + "?" + request.getQueryString(), "xlsx");

        String name =
                PlainName.of(texts.getMessage(lists.get(0).title(), locale)).replace(' ', '-');
        response.setContentType("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");
        response.setHeader("Content-Disposition", "attachment; filename=\"" + name + ".xlsx\"");
        response.getOutputStream().write(file);
        view.clear();
    }
}
