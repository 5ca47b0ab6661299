package org.hito.platform.web;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;
import org.thymeleaf.spring6.view.ThymeleafViewResolver;

/**
 * Registers {@code frame}, {@code assets} and {@code looks} as variables of every template, including error pages, which
 * controller advice does not reach.
 */
@Component
class FrameVariables implements SmartInitializingSingleton {
    private final ThymeleafViewResolver views;
    private final Frame frame;
    private final Assets assets;

    FrameVariables(ThymeleafViewResolver views, Frame frame, Assets assets) {
        this.views = views;
        this.frame = frame;
        this.assets = assets;
    }

    @Override
    public void afterSingletonsInstantiated() {
        views.addStaticVariable("frame", frame);
        views.addStaticVariable("assets", assets);
        views.addStaticVariable("looks", new Looks());
    }
}
