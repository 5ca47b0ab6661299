package org.hito.identity.web;

import java.util.stream.Collectors;
import org.hito.identity.InvalidAccountData;
import org.hito.platform.problem.InvalidData;
import org.springframework.web.servlet.ModelAndView;

/** Shows a form again with its validation errors. */
public final class FormErrorPage {

    private FormErrorPage() {}

    public static ModelAndView page(String view, InvalidAccountData refused) {
        ModelAndView page = new ModelAndView(view);
        page.setStatus(refused.status());
        return page.addObject("errors", refused.errors())
                .addObject(
                        "wrong",
                        refused.errors().stream()
                                .collect(Collectors.toMap(
                                        InvalidData.Error::field,
                                        InvalidData.Error::message,
                                        (first, second) -> first)));
    }
}
