package org.hito.platform.layout;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;
import org.thymeleaf.spring6.view.ThymeleafViewResolver;

/**
 * Registers {@code frame}, {@code assets} and {@code looks} as variables of every template, including error pages, which
 * controller advice does not reach.
 */
@Component
class LayoutVariables implements SmartInitializingSingleton {
    private final ThymeleafViewResolver views;
    private final PageLayout pageLayout;
    private final Assets assets;

    LayoutVariables(ThymeleafViewResolver views, PageLayout pageLayout, Assets assets) {
        this.views = views;
        this.pageLayout = pageLayout;
        this.assets = assets;
    }

    @Override
    public void afterSingletonsInstantiated() {
        views.addStaticVariable("frame", pageLayout);
        views.addStaticVariable("assets", assets);
        views.addStaticVariable("looks", new StatusBadges());
    }
}
