%% For the live view.
Facts = Vitals,
