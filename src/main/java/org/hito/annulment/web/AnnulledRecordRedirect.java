package org.hito.annulment.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.stream.Stream;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.audit.record.PagePath;
import org.hito.platform.AsOfTime;
import org.hito.platform.RequestPaths;
import org.hito.platform.past.AnnulledRecords;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.view.RedirectView;

/**
 * Redirects a request for the page of an annulled record to the page that explains the annulment, if the user may read
 * it. Other users still get 404.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
class AnnulledRecordRedirect implements HandlerExceptionResolver {

    private final AnnullableRecordLoader records;
    private final ObjectProvider<AnnulledRecords> annulled;

    AnnulledRecordRedirect(AnnullableRecordLoader records, ObjectProvider<AnnulledRecords> annulled) {
        this.records = records;
        this.annulled = annulled;
    }

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception error) {
        if (!(error instanceof NotFound) || !request.getMethod().equals("GET") || AsOfTime.read() != null) {
            return null;
        }
        String page = RequestPaths.of(request);
        return records.types().stream()
                .flatMap(type -> Stream.ofNullable(type.pagePattern())
                        .flatMap(pattern -> new PagePath(pattern).thing(page).stream())
                        .filter(id -> annulled.stream().anyMatch(it -> it.isReadable(id)))
                        .map(id -> "/records/" + type.type() + "/" + id))
                .filter(path -> !path.equals(page))
                .findFirst()
                .map(path -> new ModelAndView(new RedirectView(path, true, true, false)))
                .orElse(null);
    }
}
